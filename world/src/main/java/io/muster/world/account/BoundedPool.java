package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;

import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Threads for slow work, with a queue of limited length. The threads start on demand. */
final class BoundedPool implements AutoCloseable
{
    private final Map<Long, Integer> tasksByNetwork = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor executor;
    private final int networkTasksMax;

    BoundedPool(final String name, final int threads, final int waitingMax)
    {
        executor = new ThreadPoolExecutor(
            threads, threads, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(waitingMax), daemons(name));
        networkTasksMax = threads + waitingMax / 4;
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

    /** Runs a task of a player. One network gets a quarter of the queue, so that it cannot shut out the others. */
    <T> CompletableFuture<T> submit(final Caller call, final Supplier<T> task)
    {
        final long network = NetworkLimit.networkOf(call);
        final boolean hasRoom =
            tasksByNetwork.merge(network, 1, Integer::sum) <= networkTasksMax || NetworkLimit.isLoopback(call);
        final CompletableFuture<T> result =
            hasRoom ? submit(task) : CompletableFuture.failedFuture(new AccountRefusal(RefusalCode.AUTH_BUSY));
        return result.whenComplete((value, error) ->
            tasksByNetwork.compute(network, (key, tasks) -> tasks == 1 ? null : tasks - 1));
    }

    @Override
    public void close()
    {
        executor.shutdownNow();
    }
}
