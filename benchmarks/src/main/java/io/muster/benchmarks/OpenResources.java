package io.muster.benchmarks;

import org.agrona.CloseHelper;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Closes resources in reverse order, at the end of the benchmark or after a signal. The main thread adds them; it or
 * the shutdown hook closes them.
 */
public final class OpenResources implements AutoCloseable
{
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private boolean isClosed;

    /** @throws IllegalStateException after a signal; then the resource has been closed. */
    public synchronized <T extends AutoCloseable> T add(final T closeable)
    {
        if (isClosed)
        {
            CloseHelper.quietClose(closeable);
            throw new IllegalStateException("the benchmark is being terminated");
        }
        open.push(closeable);
        return closeable;
    }

    /** True if all resources are closed. Waits for a close in progress. */
    public synchronized boolean isClosed()
    {
        return isClosed;
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        while (!open.isEmpty())
        {
            CloseHelper.quietClose(open.pop());
        }
    }
}
