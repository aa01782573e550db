package io.muster.node.watch;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** The longest duty cycle of one thread in each of the last seconds, without its sleep. Other threads may read it. */
final class CycleTimer
{
    private static final int SECONDS_MAX = 64;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final AtomicLongArray seconds = new AtomicLongArray(SECONDS_MAX);
    private final AtomicLongArray longestNs = new AtomicLongArray(SECONDS_MAX);
    private long beginNs;

    CycleTimer(final long nowNs)
    {
        beginNs = nowNs;
    }

    void begin(final long nowNs)
    {
        beginNs = nowNs;
    }

    void end(final long nowNs)
    {
        final long second = Math.floorDiv(nowNs, SECOND_NS);
        final int index = Math.floorMod(second, SECONDS_MAX);
        if (seconds.getPlain(index) != second || nowNs - beginNs > longestNs.getPlain(index))
        {
            longestNs.setRelease(index, nowNs - beginNs);
            seconds.setRelease(index, second);
        }
    }

    /** Returns the longest cycle that has ended in the present second or in so many seconds before it. */
    long longestNs(final long nowNs, final int windowS)
    {
        final long firstSecond = Math.floorDiv(nowNs, SECOND_NS) - windowS;
        return IntStream.range(0, SECONDS_MAX).filter((i) -> seconds.get(i) >= firstSecond)
            .mapToLong(longestNs::get).max().orElse(0);
    }
}
