package io.muster.game.host;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads that load games. Idle threads end after a while. */
final class LoaderThreads implements Executor, AutoCloseable
{
    private static final int IDLE_MAX_S = 10;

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
        threads.execute(task);
    }

    /** Interrupts running tasks and does not wait for them. */
    @Override
    public void close()
    {
        threads.shutdownNow();
    }

    private static Thread threadOf(final Runnable work)
    {
        final Thread thread = new Thread(work, "game-loader");
        thread.setDaemon(true);
        return thread;
    }
}
