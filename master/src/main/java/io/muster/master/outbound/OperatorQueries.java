package io.muster.master.outbound;

import io.muster.node.time.RunClock;
import io.muster.node.time.RunTimeout;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Passes queries of operators from the status page's thread to the service's thread, one at a time. Further queries
 * wait for their turn. Any thread may call this class, and the service's thread never blocks in it.
 */
public final class OperatorQueries
{
    private final AtomicReference<OperatorQuery> next = new AtomicReference<>();
    private final Semaphore turn = new Semaphore(1, true);
    private final long timeoutMs;
    private volatile Runnable wakeService = () -> {};

    /** @param timeoutMs timeout of a query, including the wait for its turn. */
    public OperatorQueries(final long timeoutMs)
    {
        this.timeoutMs = timeoutMs;
    }

    /**
     * Runs a query and waits for the result.
     *
     * @return null if the timeout has passed: retry here or at another replica; an empty array if the query is
     *         malformed.
     */
    public byte[] execute(final byte[] query)
    {
        final long deadlineNs = RunClock.INSTANCE.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try
        {
            return turn.tryAcquire(timeoutMs, TimeUnit.MILLISECONDS) ?
                executeInTurn(new OperatorQuery(query), deadlineNs) : null;
        }
        catch (final InterruptedException end)
        {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private byte[] executeInTurn(final OperatorQuery query, final long deadlineNs) throws InterruptedException
    {
        try
        {
            next.set(query);
            wakeService.run();
            return RunTimeout.completeAfter(
                query.result, null, deadlineNs - RunClock.INSTANCE.nanoTime(), TimeUnit.NANOSECONDS).get();
        }
        catch (final ExecutionException silence)
        {
            return null;
        }
        finally
        {
            next.set(null);
            turn.release();
        }
    }

    /** Sets a callback that ends the sleep of the service's thread. */
    public void onQuery(final Runnable wake)
    {
        wakeService = wake;
    }

    /** True if a query waits for the service's thread. */
    public boolean hasNext()
    {
        return next.get() != null;
    }

    /** Returns the next query, once, or null. */
    OperatorQuery next()
    {
        return next.get() == null ? null : next.getAndSet(null);
    }

    /** A query and its future result. */
    static final class OperatorQuery
    {
        private final UnsafeBuffer query;
        private final CompletableFuture<byte[]> result = new CompletableFuture<>();

        private OperatorQuery(final byte[] query)
        {
            this.query = new UnsafeBuffer(query);
        }

        DirectBuffer query()
        {
            return query;
        }

        void complete(final DirectBuffer message, final int length)
        {
            final byte[] bytes = new byte[length];
            message.getBytes(0, bytes);
            result.complete(bytes);
        }

        /** Completes a malformed query. */
        void rejectMalformed()
        {
            result.complete(new byte[0]);
        }
    }
}
