package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.local.NodeStatus;

import java.util.List;
import java.util.stream.IntStream;

/** Rates and percentiles between two readings, in the order of {@link #NAMES}. An unknown value is NaN. */
record RateSample(long timeMs, double[] values)
{
    static final List<String> NAMES = List.of("players", "away", "instances", "commands", "packetsIn", "packetsOut",
        "tickLateMs", "p50Ms", "p99Ms", "p999Ms", "maxMs");

    static RateSample between(final ClusterReading before, final ClusterReading now)
    {
        final BucketCounts latency = now.latencies().keySet().stream().filter(before.latencies()::containsKey)
            .map((node) -> now.latencies().get(node).since(before.latencies().get(node)))
            .reduce(BucketCounts.EMPTY, BucketCounts::plus);
        final JsonNode master = now.newest().status();
        final List<ProcessReading> sessions = now.processes().stream().filter((node) -> node.kind().equals("session"))
            .toList();
        final double seconds = Math.max(1, now.timeMs() - before.timeMs()) / 1_000.0;
        final double[] values = {
            master.path(NodeStatus.USERS).asDouble(Double.NaN),
            master.path("users_detached").asDouble(Double.NaN),
            master.path(NodeStatus.INSTANCES).asDouble(Double.NaN),
            increase(before, now.leader().stream().toList(), "commands_applied_total") / seconds,
            increase(before, sessions, "frames_received_total") / seconds,
            increase(before, sessions, "frames_sent_total") / seconds,
            tickLatenessMs(now),
            latency.quantileMs(0.5), latency.quantileMs(0.99), latency.quantileMs(0.999), latency.quantileMs(1)
        };
        return new RateSample(now.timeMs(), values);
    }

    /** Leaves out processes that did not reply both times, or have restarted. */
    private static double increase(final ClusterReading before, final List<ProcessReading> processes,
        final String counter)
    {
        return processes.stream()
            .mapToDouble((process) -> process.status().path(counter).asDouble(Double.NaN) - before.process(
                process.name())
            .map((earlier) -> earlier.status().path(counter).asDouble(Double.NaN)).orElse(Double.NaN))
            .filter((difference) -> difference >= 0).reduce(Double::sum).orElse(Double.NaN);
    }

    /** Returns the 99th percentile of the slowest worker of all game nodes. */
    private static double tickLatenessMs(final ClusterReading now)
    {
        return now.processes().stream().flatMap((process) -> process.status().properties().stream())
            .filter((value) -> value.getKey().endsWith("_tick_late_p99_us"))
            .mapToDouble((value) -> value.getValue().asDouble() / 1_000).max().orElse(Double.NaN);
    }

    double value(final String name)
    {
        return values[NAMES.indexOf(name)];
    }

    /** Returns the higher of each pair of values, at the time of the later sample. */
    RateSample max(final RateSample later)
    {
        return new RateSample(later.timeMs, IntStream.range(0, values.length)
            .mapToDouble((i) -> Double.isNaN(values[i]) || later.values[i] > values[i] ? later.values[i] : values[i])
            .toArray());
    }

    /** Returns a value for JSON, which has no NaN. */
    Double rounded(final String name)
    {
        return Double.isNaN(value(name)) ? null : Math.round(value(name) * 100) / 100.0;
    }
}
