package io.muster.node.thread;

/** One way to put a thread to sleep. */
interface Pause
{
    /** Sleeps up to the given time. Called by the thread that sleeps. */
    void await(long maxNs);

    /** Ends the present or the next sleep. Any thread may call it. */
    void end();
}
