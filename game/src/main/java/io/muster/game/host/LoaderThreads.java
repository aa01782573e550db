package io.muster.game.host;

import io.muster.game.guard.GameThread;
import io.muster.game.instance.LoadTask;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads that load games. Idle threads end after a while. */
final class LoaderThreads implements Executor, AutoCloseable
{
    private static final int IDLE_MAX_S = 10;

    private final Map<Thread, Runnable> running = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor threads;

    /** @param waitingMax games that may be queued; more are rejected. */
    LoaderThreads(final int threadsMax, final int waitingMax)
    {
        threads = new ThreadPoolExecutor(threadsMax, threadsMax, IDLE_MAX_S, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(waitingMax), LoaderThreads::threadOf);
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(final Runnable task)
    {
        threads.execute(() ->
        {
            running.put(Thread.currentThread(), task);
            GameThread.beginStep();
            task.run();
            // After a fatal error the entry stays, so that the report can name the instance.
            running.remove(Thread.currentThread());
        });
    }

    /** Returns the instance whose game a thread is loading, or 0. Thread-safe. */
    long instanceOf(final Thread thread)
    {
        return running.get(thread) instanceof LoadTask task ? task.instanceId() : 0;
    }

    /** Interrupts running tasks and does not wait for them. */
    @Override
    public void close()
    {
        threads.shutdownNow();
    }

    /** A load may take any time, until its instance is given up and the task is cancelled. */
    private static Thread threadOf(final Runnable work)
    {
        final Thread thread = new GameThread(
            work, (entry, hasStandby, processorNs, elapsedNs) -> Thread.currentThread().isInterrupted());
        thread.setName("game-loader");
        thread.setDaemon(true);
        return thread;
    }
}
