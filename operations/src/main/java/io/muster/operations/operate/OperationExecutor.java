package io.muster.operations.operate;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Carries out one operation: runs its steps on the calling thread, and reports their progress on a thread of its own.
 * Each report renews the lease. Without a leader the steps continue, and the reports are repeated.
 */
final class OperationExecutor implements OperationProgress
{
    private static final int REPORT_INTERVAL_MS = 500;
    private static final int RENEWAL_MS = OperationClient.LEASE_MS / 5;
    private static final int LAST_REPORTS_MAX = 20;
    private static final int PHASE_BYTES_MAX = 128;

    private final OperationClient client;
    private final Operation operation;
    private String phase;
    private long done;
    private long total;
    private boolean isChanged;
    private long reportedNs = System.nanoTime();
    private volatile boolean isCancelled;
    private volatile CodedException loss;

    OperationExecutor(final OperationClient client, final Operation operation)
    {
        this.client = client;
        this.operation = operation;
        phase = operation.text("phase");
        done = operation.number("done");
        total = operation.number("total");
    }

    /** Runs the steps and records the end. @throws CodedException OPERATION_TAKEN or the failure of the steps. */
    Operation run(final OperationClient.OperationSteps steps)
    {
        final ScheduledExecutorService reports = Executors.newSingleThreadScheduledExecutor((task) ->
        {
            final Thread thread = new Thread(task, "operation-reports");
            thread.setDaemon(true);
            return thread;
        });
        reports.scheduleWithFixedDelay(this::report, 0, REPORT_INTERVAL_MS, TimeUnit.MILLISECONDS);
        try
        {
            phase(steps.run(operation, this));
            stop(reports);
            end(isCancelled ? "cancelled" : "done");
        }
        catch (final RuntimeException ex)
        {
            stop(reports);
            phase(ex.getMessage() == null ? ex.toString() : ex.getMessage());
            end(isCancelled ? "cancelled" : "failed");
            reportRestarts(ex);
            throw ex;
        }
        return ended();
    }

    /** The client names the restarted processes when it first reads the end. They may be the cause of the failure. */
    private void reportRestarts(final RuntimeException failure)
    {
        try
        {
            ended();
        }
        catch (final CodedException unread)
        {
            failure.addSuppressed(unread);
        }
    }

    private Operation ended()
    {
        // A replica that replies may not have applied the end yet.
        Await.within(OperationClient.APPLIED_MS, () -> !client.find(operation.id()).isActive());
        return client.find(operation.id());
    }

    private static void stop(final ScheduledExecutorService reports)
    {
        reports.shutdown();
        try
        {
            reports.awaitTermination(OperationClient.LEASE_MS, TimeUnit.MILLISECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    private void report()
    {
        final String fields;
        synchronized (this)
        {
            if (!isChanged && System.nanoTime() - reportedNs < TimeUnit.MILLISECONDS.toNanos(RENEWAL_MS))
            {
                return;
            }
            isChanged = false;
            reportedNs = System.nanoTime();
            fields = fields("running");
        }
        client.report(operation.id(), fields).ifPresent(this::onReply);
    }

    private void onReply(final JsonNode reply)
    {
        try
        {
            OperationClient.requireAccepted(reply, operation.id());
            isCancelled = reply.path("isCancelled").asBoolean();
        }
        catch (final CodedException ex)
        {
            loss = ex;
            isCancelled = true;
        }
    }

    private synchronized String fields(final String state)
    {
        return "&state=" + state + "&done=" + done + "&total=" + total + "&phase=" + OperationRequest.encode(phase);
    }

    /** @throws CodedException OPERATION_TAKEN, OPERATION_ENDED, or RESULT_UNKNOWN if no master leads for long. */
    private void end(final String state)
    {
        if (loss != null)
        {
            throw loss;
        }
        for (int i = 0; i < LAST_REPORTS_MAX; i++)
        {
            final Optional<JsonNode> reply = client.report(operation.id(), fields(state));
            if (reply.isPresent())
            {
                OperationClient.requireAccepted(reply.get(), operation.id());
                return;
            }
            Await.delay(REPORT_INTERVAL_MS);
        }
        throw new CodedException(ErrorCode.RESULT_UNKNOWN,
            operation + " has ended (" + state + "), but no master could record it");
    }

    @Override
    public synchronized void phase(final String text)
    {
        phase = phaseOf(text);
        isChanged = true;
    }

    static String phaseOf(final String text)
    {
        return OperationText.shorten(text == null ? "" : text.replaceAll("\\p{IsControl}+", " "), PHASE_BYTES_MAX);
    }

    @Override
    public synchronized void progress(final long newDone, final long newTotal)
    {
        isChanged |= done != newDone || total != newTotal;
        done = newDone;
        total = newTotal;
    }

    @Override
    public boolean isCancelled()
    {
        return isCancelled;
    }

    @Override
    public synchronized String toString()
    {
        return operation + (total == 0 ? "" : "  " + done + " of " + total) + "  " +
            (phase.isEmpty() ? "running" : phase);
    }
}
