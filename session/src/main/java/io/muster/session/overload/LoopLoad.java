package io.muster.session.overload;

import java.util.concurrent.TimeUnit;

/**
 * The share of its time in which one event loop works, with the {@link WorkerLoad} of lent sockets. A loop is punctual
 * until it is saturated, and a seat cannot be taken back, so {@link LoopLateness} alone would admit too many players.
 */
public final class LoopLoad
{
    private static final long WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** The rest is the reserve for bursts, such as the ends of many games. */
    private static final int BUSY_PERCENT_MAX = 60;

    private final Overload overload;
    private long windowStartNs;
    private long idleNs;
    private long workersNs;
    private long lastBusyPercent;

    public LoopLoad(final Overload overload, final long nowNs)
    {
        this.overload = overload;
        windowStartNs = nowNs;
    }

    /** Ends a pass of the loop, which has waited for work for this long. */
    public void onPass(final long waitedNs, final long nowNs)
    {
        idleNs += waitedNs;
        final long elapsedNs = nowNs - windowStartNs;
        if (elapsedNs >= WINDOW_NS)
        {
            final long earlierWorkersNs = workersNs;
            workersNs = overload.workers.busyNs();
            final long busyPercent = 100 * (elapsedNs - idleNs + workersNs - earlierWorkersNs) / elapsedNs;
            // One pause or burst of a quiet loop is no overload.
            if (busyPercent > BUSY_PERCENT_MAX && lastBusyPercent > BUSY_PERCENT_MAX / 2)
            {
                overload.record(nowNs);
            }
            if (busyPercent > BUSY_PERCENT_MAX / 2 && lastBusyPercent > BUSY_PERCENT_MAX / 4)
            {
                overload.recordHalfFull(nowNs);
            }
            lastBusyPercent = busyPercent;
            windowStartNs = nowNs;
            idleNs = 0;
        }
    }
}
