package io.muster.failover.bench.cluster;

import java.util.ArrayList;
import java.util.List;

/** The measured times of all rounds, in milliseconds. */
public final class RoundTimes
{
    private final List<Double> ms = new ArrayList<>();

    public void add(final long ns)
    {
        ms.add(ns / 1e6);
    }

    public int count()
    {
        return ms.size();
    }

    /** The lowest time that is not exceeded by so many percent of the rounds; 0 if there are none. */
    public double percentile(final double percent)
    {
        if (ms.isEmpty())
        {
            return 0;
        }
        final List<Double> sorted = ms.stream().sorted().toList();
        final int rank = (int)Math.ceil(percent / 100 * sorted.size());
        return sorted.get(Math.max(0, rank - 1));
    }

    public double p50()
    {
        return percentile(50);
    }

    public double p99()
    {
        return percentile(99);
    }

    public double max()
    {
        return percentile(100);
    }
}
