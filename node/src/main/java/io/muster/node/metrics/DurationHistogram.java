package io.muster.node.metrics;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/**
 * A histogram of durations since the start of the process. All histograms have the same buckets, from 10 µs to 50 s, so
 * those of several nodes can be added. Any thread may record; that allocates nothing.
 */
public final class DurationHistogram
{
    /** Each bound is at most twice the previous one, which limits the error of a percentile. */
    private static final long[] BOUNDS_NS = LongStream.iterate(10_000, (ns) -> 10 * ns).limit(7)
        .flatMap((ns) -> LongStream.of(ns, 2 * ns, 3 * ns, 5 * ns)).toArray();

    private final String name;
    private final String help;
    private final AtomicLongArray counts = new AtomicLongArray(BOUNDS_NS.length + 1);
    /** A sum of nanoseconds would overflow within months on a node with many late ticks. */
    private final AtomicLong sumUs = new AtomicLong();

    public DurationHistogram(final String name, final String help)
    {
        this.name = name;
        this.help = help;
    }

    /** Records a number of events with the same duration. A negative duration counts as 0. */
    public void record(final long durationNs, final long count)
    {
        final int index = Arrays.binarySearch(BOUNDS_NS, durationNs);
        counts.addAndGet(index < 0 ? -index - 1 : index, count);
        sumUs.addAndGet(Math.round(Math.max(0, durationNs) / 1e3 * count));
    }

    /** @param labels names and values in turn. */
    public void writeTo(final MetricsText text, final String... labels)
    {
        final String[] bucket = Arrays.copyOf(labels, labels.length + 2);
        bucket[labels.length] = "le";
        final MetricsText.Metric metric = text.metric(name, "histogram", help);
        long count = 0;
        for (int i = 0; i < counts.length(); i++)
        {
            count += counts.get(i);
            bucket[labels.length + 1] = i == BOUNDS_NS.length ?
                "+Inf" : BigDecimal.valueOf(BOUNDS_NS[i], 9).stripTrailingZeros().toPlainString();
            metric.add("_bucket", count, bucket);
        }
        metric.add("_sum", sumUs.get() / 1e6, labels).add("_count", count, labels);
    }
}
