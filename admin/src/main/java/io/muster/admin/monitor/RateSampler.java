package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.operations.local.NodeStatus;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes rates and percentiles. It compares each process with its own last reply: a node that misses a reading is
 * overloaded, so its commands are the slowest ones and must not be left out.
 */
final class RateSampler
{
    private final Map<String, StatusAt> statuses = new HashMap<>();
    private final Map<String, BucketCounts> latencies = new HashMap<>();

    private record StatusAt(long timeMs, JsonNode status)
    {
    }

    RateSample sample(final ClusterReading now)
    {
        final BucketCounts latency = now.latencies().keySet().stream().filter(latencies::containsKey)
            .map((node) -> now.latencies().get(node).since(latencies.get(node)))
            .reduce(BucketCounts.EMPTY, BucketCounts::plus);
        final JsonNode master = now.newest().status();
        final List<ProcessReading> sessions = now.processes().stream().filter((node) -> node.kind().equals("session"))
            .toList();
        final double[] values = {
            master.path(NodeStatus.USERS).asDouble(Double.NaN),
            master.path("users_detached").asDouble(Double.NaN),
            master.path(NodeStatus.INSTANCES).asDouble(Double.NaN),
            rate(now.timeMs(), now.leader().stream().toList(), "commands_applied_total"),
            rate(now.timeMs(), sessions, "frames_received_total"),
            rate(now.timeMs(), sessions, "frames_sent_total"),
            tickLatenessMs(now),
            latency.quantileMs(0.5), latency.quantileMs(0.99), latency.quantileMs(0.999), latency.quantileMs(1)
        };
        latencies.putAll(now.latencies());
        now.processes().stream().filter((process) -> !process.status().isMissingNode())
            .forEach((process) -> statuses.put(process.name(), new StatusAt(now.timeMs(), process.status())));
        return new RateSample(now.timeMs(), values);
    }

    /** Leaves out processes that do not reply, or have restarted. */
    private double rate(final long nowMs, final List<ProcessReading> processes, final String counter)
    {
        return processes.stream().filter((process) -> statuses.containsKey(process.name())).mapToDouble((process) ->
        {
            final StatusAt before = statuses.get(process.name());
            final double increase = process.status().path(counter).asDouble(Double.NaN) -
                before.status.path(counter).asDouble(Double.NaN);
            return 1_000 * increase / Math.max(1, nowMs - before.timeMs);
        }).filter((rate) -> rate >= 0).reduce(Double::sum).orElse(Double.NaN);
    }

    /** Returns the 99th percentile of the slowest worker of all game nodes. */
    private static double tickLatenessMs(final ClusterReading now)
    {
        return now.processes().stream().flatMap((process) -> process.status().properties().stream())
            .filter((value) -> value.getKey().endsWith("_tick_late_p99_us"))
            .mapToDouble((value) -> value.getValue().asDouble() / 1_000).max().orElse(Double.NaN);
    }
}
