package io.muster.game.progress;

import java.util.ArrayList;
import java.util.List;

/**
 * The instances of one worker whose ticks took the most time in the last measuring window. The worker's thread collects
 * them and publishes them at the end of each window. Any thread may read them, so publishing and reading are
 * synchronized.
 */
public final class SlowestInstances
{
    /** Number of instances that are reported. */
    public static final int COUNT = 10;

    /** An instance and the durations of its ticks. */
    public record SlowInstance(long instanceId, String gameType, long totalNs, long p50Ns, long p99Ns, long maxNs)
    {
    }

    private static final class Row
    {
        private long instanceId;
        private String gameType;
        private long totalNs;
        private long p50Ns;
        private long p99Ns;
        private long maxNs;
    }

    private Row[] collected = rows();
    private Row[] published = rows();

    /** Adds an instance if it is one of the slowest so far. */
    public void offer(final long instanceId, final String gameType, final TickHistogram times)
    {
        final Row last = collected[COUNT - 1];
        if (times.totalNs() <= last.totalNs)
        {
            return;
        }

        last.instanceId = instanceId;
        last.gameType = gameType;
        last.totalNs = times.totalNs();
        last.p50Ns = times.percentileNs(50);
        last.p99Ns = times.percentileNs(99);
        last.maxNs = times.maxNs();
        int index = COUNT - 1;
        for (; index > 0 && collected[index - 1].totalNs < last.totalNs; index--)
        {
            collected[index] = collected[index - 1];
        }
        collected[index] = last;
    }

    /** Publishes the instances of the window that has ended, and starts an empty list. */
    public void publish()
    {
        synchronized (this)
        {
            final Row[] before = published;
            published = collected;
            collected = before;
        }
        for (final Row row : collected)
        {
            row.totalNs = 0;
        }
    }

    /** Returns the instances of the last window, the slowest first. */
    public synchronized List<SlowInstance> read()
    {
        final List<SlowInstance> slowest = new ArrayList<>();
        for (final Row row : published)
        {
            if (row.totalNs > 0)
            {
                slowest.add(new SlowInstance(
                    row.instanceId, row.gameType, row.totalNs, row.p50Ns, row.p99Ns, row.maxNs));
            }
        }
        return slowest;
    }

    private static Row[] rows()
    {
        final Row[] rows = new Row[COUNT];
        for (int i = 0; i < COUNT; i++)
        {
            rows[i] = new Row();
        }
        return rows;
    }
}
