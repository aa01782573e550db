package io.muster.game.progress;

import java.util.Arrays;

/** A histogram of the durations of one instance's ticks in the current window, with two buckets per octave. */
public final class TickHistogram
{
    /** Range: 2^24 units of 1,024 ns, or 17 seconds. The last bucket also counts longer ticks. */
    private static final int BUCKETS = 48;
    private static final int UNIT_BITS = 10;

    private final int[] counts = new int[BUCKETS];
    private int ticks;
    private long totalNs;
    private long maxNs;

    public void record(final long durationNs)
    {
        counts[bucketOf(durationNs >>> UNIT_BITS)]++;
        ticks++;
        totalNs += durationNs;
        maxNs = Math.max(maxNs, durationNs);
    }

    public void reset()
    {
        if (ticks > 0)
        {
            Arrays.fill(counts, 0);
            ticks = 0;
            totalNs = 0;
            maxNs = 0;
        }
    }

    public long totalNs()
    {
        return totalNs;
    }

    public long maxNs()
    {
        return maxNs;
    }

    /** Returns a percentile of the durations. It is at most 50 percent too high. */
    public long percentileNs(final int percent)
    {
        long remaining = (long)ticks * percent / 100;
        int bucket = 0;
        while (bucket < BUCKETS - 1 && remaining >= counts[bucket])
        {
            remaining -= counts[bucket++];
        }
        return Math.min(maxNs, unitsAbove(bucket) << UNIT_BITS);
    }

    private static int bucketOf(final long units)
    {
        if (units < 2)
        {
            return (int)units;
        }
        final int octave = Long.SIZE - 1 - Long.numberOfLeadingZeros(units);
        return Math.min(BUCKETS - 1, 2 * octave + (int)(units >>> octave - 1 & 1));
    }

    /** Returns the lower bound of the next bucket, in units. */
    private static long unitsAbove(final int bucket)
    {
        final int next = bucket + 1;
        return next < 2 ? next : (2L | next & 1) << next / 2 - 1;
    }
}
