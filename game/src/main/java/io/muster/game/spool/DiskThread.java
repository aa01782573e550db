package io.muster.game.spool;

import org.agrona.ErrorHandler;

import java.util.concurrent.locks.LockSupport;

/** Runs a {@link DiskAgent}. The thread sleeps until it has a task, whatever the other threads do. */
public final class DiskThread implements AutoCloseable
{
    private volatile Thread thread;
    private volatile boolean isRunning = true;

    /** @param wakeOthers ends the sleep of the game agent and the workers. */
    public void start(final DiskAgent agent, final Runnable wakeOthers, final ErrorHandler onFailure)
    {
        thread = new Thread(() -> run(agent, wakeOthers), agent.roleName());
        thread.setUncaughtExceptionHandler((ignored, failure) -> onFailure.onError(failure));
        thread.start();
    }

    /** An AgentRunner would interrupt the thread when it closes, and so close the file before the last sync. */
    private void run(final DiskAgent agent, final Runnable wakeOthers)
    {
        try
        {
            while (isRunning)
            {
                if (agent.doWork() > 0)
                {
                    wakeOthers.run();
                }
                else if (!agent.hasTask() && isRunning)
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

    public boolean isAlive()
    {
        return thread != null && thread.isAlive();
    }

    public void wake()
    {
        LockSupport.unpark(thread);
    }

    /** Returns when the agent has closed. */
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
