package io.muster.admin.monitor;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A histogram as Prometheus has it: for each upper bound in seconds, the number of values up to it. */
record BucketCounts(NavigableMap<Double, Long> counts)
{
    static final BucketCounts EMPTY = new BucketCounts(Collections.emptyNavigableMap());

    /** Reads one histogram of a page of metrics. */
    static BucketCounts parse(final String page, final String name)
    {
        final NavigableMap<Double, Long> counts = new TreeMap<>();
        Pattern.compile(name + "_bucket\\{le=\"([^\"]+)\"} (\\S+)").matcher(page).results()
            .forEach((line) -> counts.put(
            Double.valueOf(line.group(1).replace("Inf", "Infinity")), Double.valueOf(line.group(2)).longValue()));
        return new BucketCounts(counts);
    }

    /** Returns the values since an earlier reading. Lower counts mean that the process has restarted. */
    BucketCounts since(final BucketCounts earlier)
    {
        final BucketCounts difference = add(earlier, -1);
        return difference.counts.values().stream().anyMatch((count) -> count < 0) ? this : difference;
    }

    BucketCounts plus(final BucketCounts other)
    {
        return add(other, 1);
    }

    private BucketCounts add(final BucketCounts other, final int sign)
    {
        final NavigableMap<Double, Long> sum = new TreeMap<>(counts);
        other.counts.forEach((bound, count) -> sum.merge(bound, sign * count, Long::sum));
        return new BucketCounts(sum);
    }

    /** Returns a quantile, interpolated within its bucket; NaN if there are no values. */
    double quantileMs(final double quantile)
    {
        final double rank = counts.isEmpty() ? 0 : quantile * counts.lastEntry().getValue();
        double low = 0;
        long below = 0;
        for (final Map.Entry<Double, Long> bucket : counts.entrySet())
        {
            if (rank > 0 && bucket.getValue() >= rank)
            {
                final double width = bucket.getKey().isInfinite() ? 0 : bucket.getKey() - low;
                return 1_000 * (low + width * (rank - below) / (bucket.getValue() - below));
            }
            low = bucket.getKey();
            below = bucket.getValue();
        }
        return Double.NaN;
    }
}
