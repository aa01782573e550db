package io.muster.game.store;

import io.muster.node.status.Counters;
import org.agrona.ErrorHandler;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs the {@link StoreAgent} of a node. The thread sleeps until it has a task, whatever the other threads do. */
public final class SpoolThread implements AutoCloseable
{
    /** The time that a stopping node waits for the store. A node must close within ten seconds. */
    private static final long STOP_WAIT_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long STOP_POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final StoreChannel channel = new StoreChannel(this::wake);
    private volatile Thread thread;
    private volatile boolean isRunning = true;

    public StoreChannel channel()
    {
        return channel;
    }

    /**
     * Opens the spool and starts the thread.
     *
     * @param wakeOthers ends the sleep of the game agent and the workers.
     */
    public void start(
        final StoreEnvironment environment,
        final Counters counters,
        final Runnable wakeOthers,
        final ErrorHandler onFailure)
    {
        final StoreAgent agent;
        try
        {
            agent = new StoreAgent(channel, environment, counters);
        }
        catch (final RuntimeException ex)
        {
            environment.disk().close();
            throw ex;
        }
        thread = new Thread(() -> run(agent, wakeOthers), agent.roleName());
        thread.setUncaughtExceptionHandler((ignored, failure) -> onFailure.onError(failure));
        thread.start();
    }

    /** An AgentRunner would interrupt the thread when it closes, and so close the file before the last sync. */
    private void run(final StoreAgent agent, final Runnable wakeOthers)
    {
        try
        {
            while (isRunning)
            {
                if (agent.doWork() > 0)
                {
                    wakeOthers.run();
                }
                else if (channel.tasks.isEmpty() && isRunning)
                {
                    LockSupport.parkNanos(agent.timerNs());
                }
            }
        }
        finally
        {
            agent.onClose();
        }
    }

    /** Waits a bounded time until the store has confirmed the writes. The game agent must still run. */
    public void awaitSettled()
    {
        final long deadlineNs = System.nanoTime() + STOP_WAIT_NS;
        while (!channel.isSettled() && channel.hasWorldNodes && thread.isAlive() && System.nanoTime() - deadlineNs < 0)
        {
            LockSupport.parkNanos(STOP_POLL_NS);
        }
    }

    private void wake()
    {
        LockSupport.unpark(thread);
    }

    /** Returns when the last writes are on the disk. */
    @Override
    public void close()
    {
        isRunning = false;
        wake();
        try
        {
            if (thread != null)
            {
                thread.join();
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
