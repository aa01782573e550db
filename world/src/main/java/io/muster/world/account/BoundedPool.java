package io.muster.world.account;

import io.muster.codecs.RefusalCode;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Threads for slow work, with a queue of limited length. The threads start on demand. */
final class BoundedPool implements AutoCloseable
{
    private final ThreadPoolExecutor executor;

    BoundedPool(final String name, final int threads, final int waitingMax)
    {
        executor = new ThreadPoolExecutor(
            threads, threads, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(waitingMax), daemons(name));
    }

    static ThreadFactory daemons(final String name)
    {
        return (task) ->
        {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs a task. The future fails at once with AUTH_BUSY if the queue is full. */
    <T> CompletableFuture<T> submit(final Supplier<T> task)
    {
        try
        {
            return CompletableFuture.supplyAsync(task, executor);
        }
        catch (final RejectedExecutionException ex)
        {
            return CompletableFuture.failedFuture(new AccountRefusal(RefusalCode.AUTH_BUSY));
        }
    }

    @Override
    public void close()
    {
        executor.shutdownNow();
    }
}
