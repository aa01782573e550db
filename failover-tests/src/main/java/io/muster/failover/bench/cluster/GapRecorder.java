package io.muster.failover.bench.cluster;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Records the times in which nothing was received. One thread writes, another reads. */
public final class GapRecorder
{
    private record Gap(long beginNs, long endNs)
    {
    }

    private final Queue<Gap> gaps = new ConcurrentLinkedQueue<>();
    private final long leastNs;

    /** @param leastNs minimum length of a recorded gap. */
    GapRecorder(final long leastNs)
    {
        this.leastNs = leastNs;
    }

    void add(final long beginNs, final long endNs)
    {
        if (endNs - beginNs >= leastNs)
        {
            gaps.add(new Gap(beginNs, endNs));
        }
    }

    /** Returns the longest gap that ended in a period, or 0, and forgets the gaps before it. */
    public long longestNs(final long fromNs, final long toNs)
    {
        gaps.removeIf((gap) -> gap.endNs - fromNs < 0);
        return gaps.stream().filter((gap) -> gap.endNs - toNs <= 0)
            .mapToLong((gap) -> gap.endNs - gap.beginNs).max().orElse(0);
    }
}
