package io.muster.node.watch;

import io.muster.node.time.PauseWatch;
import io.muster.node.time.RunClock;
import org.agrona.concurrent.IdleStrategy;

/** An idle strategy that records the time of each duty cycle of its thread. */
public final class WatchedThread implements IdleStrategy
{
    /** A thread may use several idle strategies, and each of them ends its cycle. */
    private static final ThreadLocal<CycleTimer> TIMERS =
        ThreadLocal.withInitial(() -> new CycleTimer(RunClock.INSTANCE.nanoTime()));

    private final IdleStrategy idleStrategy;
    private CycleTimer timer;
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
        timer.end(cycledNs);
        idleStrategy.idle(workCount);
        timer.begin(workCount > 0 ? cycledNs : RunClock.INSTANCE.nanoTime());
    }

    @Override
    public void idle()
    {
        cycled();
        timer.end(cycledNs);
        idleStrategy.idle();
        timer.begin(RunClock.INSTANCE.nanoTime());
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
            timer = TIMERS.get();
            thread = Thread.currentThread();
            PauseWatch.addCurrentThread();
        }
        cycledNs = RunClock.INSTANCE.nanoTime();
    }

    /** Returns the thread, or null before its first duty cycle. */
    Thread thread()
    {
        return cycledNs == 0 ? null : thread;
    }

    CycleTimer timer()
    {
        return timer;
    }

    long cycledNs()
    {
        return cycledNs;
    }
}
