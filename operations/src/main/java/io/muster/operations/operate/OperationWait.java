package io.muster.operations.operate;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * One wait for the end of an operation. Each operation has a deadline, but that is a time of the log, which stands
 * still without a leader. So the wait also ends when the log does not advance.
 */
final class OperationWait
{
    /** After this time without a new entry in the log, the result is reported as unknown. */
    static final long STALL_MS_MAX = TimeUnit.MINUTES.toMillis(2);

    /** The log of a leader always advances, and an election is shorter than this. */
    private static final long STALL_NOTICE_MS = 5_000;
    private static final long POSITION_INTERVAL_MS = 2_000;

    private final Operations operations;
    private final NanoClock clock;
    private final LongConsumer delayMs;
    private final long beginNs;
    private long position;
    private long advancedMs;
    private long noticedMs;
    private String problem = "";

    OperationWait(final Operations operations, final NanoClock clock, final LongConsumer delayMs)
    {
        this.operations = operations;
        this.clock = clock;
        this.delayMs = delayMs;
        beginNs = clock.nanoTime();
    }

    /** Returns the ended operation. @throws CodedException RESULT_UNKNOWN. */
    Operation awaitEnd(final Operation begun, final Consumer<Operation> listener)
    {
        Operation operation = begun;
        while (operation.isActive())
        {
            requireAdvance(operation);
            listener.accept(operation);
            delayMs.accept(Operations.POLL_MS);
            operation = findAgain(operation);
        }
        return operation;
    }

    private void requireAdvance(final Operation operation)
    {
        final long nowMs = elapsedMs();
        if (nowMs - advancedMs >= STALL_MS_MAX)
        {
            throw ErrorCode.RESULT_UNKNOWN.exception(operation + " has no result: " + problem + " for " +
                TimeUnit.MILLISECONDS.toSeconds(STALL_MS_MAX) + " s");
        }
        if (nowMs - Math.max(advancedMs, noticedMs) >= STALL_NOTICE_MS && !problem.isEmpty())
        {
            noticedMs = nowMs;
            operations.notice().print(operation + " waits: " + problem + " for " +
                TimeUnit.MILLISECONDS.toSeconds(nowMs - advancedMs) + " s");
        }
    }

    private Operation findAgain(final Operation last)
    {
        try
        {
            if (elapsedMs() - advancedMs >= POSITION_INTERVAL_MS)
            {
                onPosition(operations.position());
            }
            return operations.find(last.id());
        }
        catch (final CodedException ex)
        {
            // A replica that is slightly behind may not know a new operation yet.
            final boolean isNew = ex.error() == ErrorCode.OPERATION_UNKNOWN && elapsedMs() < OperationClient.APPLIED_MS;
            if (ex.error() != ErrorCode.REPLICAS_UNREACHABLE && !isNew)
            {
                throw ex;
            }
            problem = "no master has replied";
            return last;
        }
    }

    private void onPosition(final long current)
    {
        problem = current > position ? "" : "no master has led";
        if (current > position)
        {
            position = current;
            advancedMs = elapsedMs();
        }
    }

    private long elapsedMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - beginNs);
    }
}
