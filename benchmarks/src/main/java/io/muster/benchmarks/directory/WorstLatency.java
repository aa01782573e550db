package io.muster.benchmarks.directory;

import org.agrona.collections.Long2LongHashMap;

import java.util.function.IntConsumer;

/**
 * Measures the maximum latency of a single command.
 * <p>
 * Now and then a machine pauses every process for longer than a command takes. So the same sequence of commands runs
 * several times, and for each command the shortest latency counts. The cost of a command occurs every time, while a
 * pause rarely hits the same command twice.
 */
final class WorstLatency
{
    private static final double NS_PER_MS = 1e6;
    /** Commands that were faster in the first run are ignored afterwards. They cannot be the worst, or all are fast. */
    private static final long SLOW_NS = 200_000;
    private static final long NOT_SLOW = -1;

    private final Long2LongHashMap shortestNs = new Long2LongHashMap(NOT_SLOW);
    private boolean isFirstTime = true;
    private long number;
    private long totalNs;
    private long longestNs;

    /** Measures a block of commands, which receive their index in the block. Returns the total nanoseconds. */
    long time(final int commands, final IntConsumer command)
    {
        final long startNs = System.nanoTime();
        long ns = startNs;
        for (int i = 0; i < commands; i++)
        {
            command.accept(i);
            final long nowNs = System.nanoTime();
            record(nowNs - ns);
            ns = nowNs;
        }
        totalNs += ns - startNs;
        return ns - startNs;
    }

    /** Starts another run of the same sequence of commands. */
    void repeat()
    {
        isFirstTime = false;
        number = 0;
    }

    /** Returns the total time of all blocks and runs. */
    long totalNs()
    {
        return totalNs;
    }

    /** Returns the maximum over all commands of the shortest latency. */
    double shortestMs()
    {
        return Math.max(SLOW_NS, shortestNs.isEmpty() ? 0 : shortestNs.maxValue()) / NS_PER_MS;
    }

    /** Returns the maximum latency in all runs. */
    double longestMs()
    {
        return longestNs / NS_PER_MS;
    }

    private void record(final long ns)
    {
        if (ns >= SLOW_NS && isFirstTime)
        {
            shortestNs.put(number, ns);
        }
        else if (!isFirstTime)
        {
            final long before = shortestNs.get(number);
            if (ns < before)
            {
                shortestNs.put(number, ns);
            }
        }
        longestNs = Math.max(longestNs, ns);
        number++;
    }
}
