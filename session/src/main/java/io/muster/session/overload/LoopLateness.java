package io.muster.session.overload;

import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;

/** The mean delay of one event loop's timer. Each packet waits about as long, whatever has taken the processor. */
public final class LoopLateness
{
    private static final int MEAN_SAMPLES = 32;
    /** A sample counts as at most so many limits, so that a pause or a burst of joins is no overload. */
    private static final int SAMPLE_LIMITS_MAX = 3;

    private final long plannedNs;
    private final long limitNs;
    private final Overload overload;
    private final AtomicCounter meanUs;
    private long meanNs;

    /** @param plannedNs the delay of a loop that gathers its reads, which does not count. */
    public LoopLateness(final long plannedNs, final long limitNs, final Overload overload, final AtomicCounter meanUs)
    {
        this.plannedNs = plannedNs;
        this.limitNs = limitNs;
        this.overload = overload;
        this.meanUs = meanUs;
    }

    public void onTimer(final long lateNs, final long nowNs)
    {
        meanNs += (Math.min(Math.max(0, lateNs - plannedNs), SAMPLE_LIMITS_MAX * limitNs) - meanNs) / MEAN_SAMPLES;
        meanUs.setOrdered(TimeUnit.NANOSECONDS.toMicros(meanNs));
        if (meanNs > limitNs)
        {
            overload.record(nowNs);
        }
    }
}
