package io.muster.game.spool;

import org.agrona.concurrent.Agent;

/** An agent that may block on a disk, and so has a {@link DiskThread}. */
public interface DiskAgent extends Agent
{
    @Override
    int doWork();

    /** True if another thread has submitted a task that the next duty cycle would run. */
    boolean hasTask();

    /** Returns how long the thread may sleep without a task. */
    long timerNs();
}
