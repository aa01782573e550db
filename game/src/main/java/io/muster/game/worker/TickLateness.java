package io.muster.game.worker;

import io.muster.node.metrics.DurationHistogram;
import io.muster.node.status.Counters;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;

/** Measures the delay of one worker's ticks, and publishes percentiles every second. */
final class TickLateness
{
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long BEHIND_US = TimeUnit.MILLISECONDS.toMicros(25);
    private static final long LATE_MAX_US = TimeUnit.SECONDS.toMicros(60);

    private final Histogram lateUs = new Histogram(LATE_MAX_US, 2);
    private final AtomicCounter p50Us;
    private final AtomicCounter p99Us;
    private final AtomicCounter maxUs;
    private final AtomicCounter worstUs;
    private final DurationHistogram allWorkers;
    private long windowEndNs;

    TickLateness(final Counters counters, final int workerIndex, final long nowNs)
    {
        final String worker = "worker_" + workerIndex + "_tick_late_";
        p50Us = counters.counter(worker + "p50_us", "median delay of the ticks of the last second");
        p99Us = counters.counter(worker + "p99_us", "99th percentile of the delay of the ticks of the last second");
        maxUs = counters.counter(worker + "max_us", "maximum delay of the ticks of the last second");
        worstUs = counters.counter(worker + "worst_us", "maximum delay of a tick since the start");
        allWorkers = counters.histogram("muster_game_tick_lateness_seconds", "delay of the ticks of instances");
        windowEndNs = nowNs + WINDOW_NS;
    }

    void record(final int ticks, final long lateNs)
    {
        lateUs.recordValueWithCount(Math.min(LATE_MAX_US, TimeUnit.NANOSECONDS.toMicros(lateNs)), ticks);
        allWorkers.record(lateNs, ticks);
    }

    /** True if half of the ticks of the last second were so late that players notice it. */
    boolean isBehind()
    {
        return p50Us.get() > BEHIND_US;
    }

    /** Publishes the percentiles once a second. */
    void publish(final long nowNs)
    {
        if (nowNs - windowEndNs >= 0)
        {
            p50Us.setOrdered(lateUs.getValueAtPercentile(50));
            p99Us.setOrdered(lateUs.getValueAtPercentile(99));
            maxUs.setOrdered(lateUs.getMaxValue());
            worstUs.setOrdered(Math.max(worstUs.get(), lateUs.getMaxValue()));
            lateUs.reset();
            windowEndNs = nowNs + WINDOW_NS;
        }
    }
}
