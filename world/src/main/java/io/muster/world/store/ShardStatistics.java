package io.muster.world.store;

import io.muster.node.metrics.DurationHistogram;
import io.muster.node.metrics.MetricsText;
import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** The results and durations of the operations of one shard. Any thread may use it. */
final class ShardStatistics
{
    final LongAdder groups = new LongAdder();
    final LongAdder outages = new LongAdder();

    private final Map<Operation.Kind, Row> rows = new EnumMap<>(Operation.Kind.class);

    private static final class Row
    {
        final Map<String, Long> results = new TreeMap<>();
        final Durations waits = new Durations("wait", "time for which operations of the store waited in its queues");
        final Durations runs = new Durations("database", "time that operations of the store spent in the database");
    }

    /** The buckets of the metric can be added over nodes, and the status has exact percentiles. */
    private static final class Durations
    {
        final Histogram microseconds = new Histogram(2);
        final DurationHistogram metric;

        Durations(final String name, final String help)
        {
            metric = new DurationHistogram("muster_store_" + name + "_seconds", help);
        }

        void record(final long durationNs)
        {
            microseconds.recordValue(Math.max(0, TimeUnit.NANOSECONDS.toMicros(durationNs)));
            metric.record(durationNs, 1);
        }

        double percentileMs(final double percentile)
        {
            return microseconds.getValueAtPercentile(percentile) / 1e3;
        }
    }

    synchronized void count(final Operation.Kind kind, final String result)
    {
        rows.computeIfAbsent(kind, (same) -> new Row()).results.merge(result, 1L, Long::sum);
    }

    synchronized void record(final Operation.Kind kind, final String result, final long waitNs, final long databaseNs)
    {
        count(kind, result);
        rows.get(kind).waits.record(waitNs);
        rows.get(kind).runs.record(databaseNs);
    }

    synchronized List<StoreStatus.OperationStatus> status()
    {
        final List<StoreStatus.OperationStatus> status = new ArrayList<>();
        rows.forEach((kind, row) -> status.add(new StoreStatus.OperationStatus(kind.label(),
            new TreeMap<>(row.results), row.waits.percentileMs(50), row.waits.percentileMs(99),
            row.runs.percentileMs(50), row.runs.percentileMs(99))));
        return status;
    }

    synchronized void writeTo(final MetricsText text, final String shard)
    {
        text.metric("muster_store_groups_total", "groups of operations, each a transaction in an SQL database")
            .add(groups.sum(), "shard", shard);
        text.metric("muster_store_outages_total", "times that a shard became unreachable")
            .add(outages.sum(), "shard", shard);
        rows.forEach((kind, row) ->
        {
            row.results.forEach((result, count) ->
                text.metric("muster_store_operations_total", "operations of the store by their result")
                .add(count, "shard", shard, "operation", kind.label(), "result", result));
            row.waits.metric.writeTo(text, "shard", shard, "operation", kind.label());
            row.runs.metric.writeTo(text, "shard", shard, "operation", kind.label());
        });
    }
}
