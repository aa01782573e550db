package io.muster.master.outbound;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Passes queries of operators from the status page's thread to the service's thread, one at a time. A second query is
 * rejected while one is pending. Any thread may call this class, and the service's thread never blocks in it.
 */
public final class OperatorQueries
{
    private final AtomicReference<OperatorQuery> next = new AtomicReference<>();
    private final AtomicReference<OperatorQuery> pending = new AtomicReference<>();
    private final long timeoutMs;
    private volatile Runnable wakeService = () -> {};

    /** @param timeoutMs timeout of a query. */
    public OperatorQueries(final long timeoutMs)
    {
        this.timeoutMs = timeoutMs;
    }

    /**
     * Runs a query and waits for the result.
     *
     * @return null if another query is pending or the timeout has passed: retry here or at another replica; an empty
     *         array if the query is malformed.
     */
    public byte[] execute(final byte[] query)
    {
        final OperatorQuery operatorQuery = new OperatorQuery(query);
        if (!pending.compareAndSet(null, operatorQuery))
        {
            return null;
        }
        try
        {
            next.set(operatorQuery);
            wakeService.run();
            return operatorQuery.result.get(timeoutMs, TimeUnit.MILLISECONDS);
        }
        catch (final TimeoutException | ExecutionException silence)
        {
            return null;
        }
        catch (final InterruptedException end)
        {
            Thread.currentThread().interrupt();
            return null;
        }
        finally
        {
            next.set(null);
            pending.set(null);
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
