package io.muster.node.watch;

import org.agrona.concurrent.IdleStrategy;

/** An idle strategy that records the time of each duty cycle of its thread. */
public final class WatchedThread implements IdleStrategy
{
    private final IdleStrategy idleStrategy;
    private Thread thread;
    /** The thread sets it after {@link #thread}, and others read it before. */
    private volatile long cycledNs;

    WatchedThread(final IdleStrategy idleStrategy)
    {
        this.idleStrategy = idleStrategy;
    }

    @Override
    public void idle(final int workCount)
    {
        cycled();
        idleStrategy.idle(workCount);
    }

    @Override
    public void idle()
    {
        cycled();
        idleStrategy.idle();
    }

    @Override
    public void reset()
    {
        idleStrategy.reset();
    }

    /** Records that the thread makes progress. Only that thread may call this. */
    public void cycled()
    {
        if (thread == null)
        {
            thread = Thread.currentThread();
        }
        cycledNs = System.nanoTime();
    }

    /** Returns the thread, or null before its first duty cycle. */
    Thread thread()
    {
        return cycledNs == 0 ? null : thread;
    }

    long cycledNs()
    {
        return cycledNs;
    }
}
