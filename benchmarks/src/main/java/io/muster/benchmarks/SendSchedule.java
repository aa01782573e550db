package io.muster.benchmarks;

import java.util.concurrent.TimeUnit;

/** A schedule of commands at a fixed rate. A late command keeps its due time, so that latencies include the delay. */
final class SendSchedule
{
    private long intervalNs;
    private long nextNs;

    void start(final int perSecond, final long nowNs)
    {
        intervalNs = perSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / perSecond;
        nextNs = nowNs;
    }

    boolean isDue(final long nowNs)
    {
        return intervalNs == 0 || nowNs - nextNs >= 0;
    }

    /** Returns the due time of the next command. */
    long dueNs(final long nowNs)
    {
        return intervalNs == 0 ? nowNs : nextNs;
    }

    /** Advances to the following command. */
    void advance()
    {
        nextNs += intervalNs;
    }
}
