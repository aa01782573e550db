package io.muster.game.log;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts the log lines of one period. Warnings and errors have limits of their own, so that a flood of other lines does
 * not hide them. Thread-safe.
 */
final class LineBudget
{
    /** Of one instance, or of one method for one account. Further lines are dropped. */
    static final int SOURCE_LINES_MAX = 200;
    /** Of all sources together. Further lines are dropped. */
    static final int NODE_LINES_MAX = 5_000;

    /** The lines of further sources are counted as those of one source. */
    private static final int SOURCES_MAX = 2 * NODE_LINES_MAX;

    private Map<String, Counts> sources = new HashMap<>();
    private Counts node = new Counts();

    /** The dropped lines of a period. @param worst the source with the most. */
    record Dropped(long count, String worst, long ofWorst)
    {
    }

    private static final class Counts
    {
        /** Other lines, and then warnings. */
        final int[] admitted = new int[2];
        long dropped;
    }

    /** Counts a line. Returns false if the line must be dropped. */
    synchronized boolean admits(final String source, final boolean isWarning)
    {
        final int kind = isWarning ? 1 : 0;
        final Counts counts = countsOf(source);
        if (counts.admitted[kind] >= SOURCE_LINES_MAX || node.admitted[kind] >= NODE_LINES_MAX)
        {
            drop(source, 1);
            return false;
        }
        counts.admitted[kind]++;
        node.admitted[kind]++;
        return true;
    }

    synchronized void drop(final String source, final long count)
    {
        countsOf(source).dropped += count;
        node.dropped += count;
    }

    private Counts countsOf(final String source)
    {
        return sources.computeIfAbsent(
            sources.size() < SOURCES_MAX || sources.containsKey(source) ? source : "others", (same) -> new Counts());
    }

    /** Begins the next period, and returns what the last period has dropped. */
    Dropped renew()
    {
        final Map<String, Counts> ended;
        final long count;
        synchronized (this)
        {
            ended = sources;
            count = node.dropped;
            sources = new HashMap<>();
            node = new Counts();
        }
        return ended.entrySet().stream().map((it) -> new Dropped(count, it.getKey(), it.getValue().dropped))
            .reduce(new Dropped(count, "", 0), (worst, next) -> next.ofWorst > worst.ofWorst ? next : worst);
    }
}
