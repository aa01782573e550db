package io.muster.replay.stat;

/**
 * Counts events in time intervals. There are {@value #STRETCHES_MAX} at most: the intervals get longer with the period,
 * so memory is constant.
 */
public final class CommandRates
{
    private static final int STRETCHES_MAX = 600;
    private static final long SECOND_MS = 1_000;

    private final long[] counts = new long[STRETCHES_MAX];
    private final long[] positions = new long[STRETCHES_MAX];
    private long intervalMs = SECOND_MS;
    private long beginMs = -1;
    private int used;

    /** Adds to the count of a time, which may be before an earlier one by the difference of two leaders' clocks. */
    void add(final long timeMs, final long position, final long count)
    {
        if (beginMs < 0)
        {
            beginMs = timeMs;
        }
        long index = Math.max(0, (timeMs - beginMs) / intervalMs);
        while (index >= STRETCHES_MAX)
        {
            halve();
            index = (timeMs - beginMs) / intervalMs;
        }
        counts[(int)index] += count;
        positions[(int)index] = position;
        used = Math.max(used, (int)index + 1);
    }

    private void halve()
    {
        for (int i = 0; i < STRETCHES_MAX; i++)
        {
            final boolean isThere = 2 * i + 1 < STRETCHES_MAX;
            counts[i] = isThere ? counts[2 * i] + counts[2 * i + 1] : 0;
            positions[i] = isThere ? Math.max(positions[2 * i], positions[2 * i + 1]) : 0;
        }
        intervalMs *= 2;
        used = (used + 1) / 2;
    }

    /** Number of intervals up to the last one with a count. */
    public int size()
    {
        return used;
    }

    /** Rate in an interval. */
    public double perSecond(final int index)
    {
        return counts[index] * 1_000.0 / intervalMs;
    }

    public double maxPerSecond()
    {
        double max = 0;
        for (int i = 0; i < used; i++)
        {
            max = Math.max(max, perSecond(i));
        }
        return max;
    }

    /** Length of an interval. */
    public long intervalMs()
    {
        return intervalMs;
    }

    /** Start of the first interval. */
    public long beginMs()
    {
        return beginMs;
    }

    /** Position of the last entry up to the end of an interval. */
    public long lastPosition(final int index)
    {
        int at = index;
        while (at > 0 && positions[at] == 0)
        {
            at--;
        }
        return positions[at];
    }
}
