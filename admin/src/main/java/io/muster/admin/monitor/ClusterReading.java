package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.operate.Operation;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster at one moment.
 *
 * @param latencies the histogram of control latency of each session node, by its name.
 * @param operations the active and the latest ones, newest first.
 * @param crashes the latest crashed instances, newest first.
 * @param lone the instances that stay without their standby although another game node is up, by the cause.
 * @param hasRecords false if no master has ever replied to a query, so that only the status pages are known.
 */
record ClusterReading(
    long timeMs,
    List<ProcessReading> processes,
    Map<String, BucketCounts> latencies,
    List<ObjectNode> operations,
    List<ObjectNode> crashes,
    Map<String, List<Long>> lone,
    boolean hasRecords)
{
    /** Creates a reading without crashes and lone instances. */
    ClusterReading(final long timeMs, final List<ProcessReading> processes, final Map<String, BucketCounts> latencies,
        final List<ObjectNode> operations)
    {
        this(timeMs, processes, latencies, operations, List.of(), Map.of(), true);
    }

    /** True if a master leads, and yet the records are unknown, as to a caller without the cluster's key. */
    boolean isPartial()
    {
        return !hasRecords && leader().isPresent();
    }

    List<ProcessReading> masters()
    {
        return processes.stream().filter(ProcessReading::isMaster).toList();
    }

    Optional<ProcessReading> process(final String name)
    {
        return processes.stream().filter((process) -> process.name().equals(name)).findFirst();
    }

    /** An isolated master may still claim to lead an earlier term. */
    Optional<ProcessReading> leader()
    {
        return masters().stream().filter((master) -> master.state().equals("leader") || leadsWithErrors(master))
            .max(Comparator.comparingLong((master) -> master.number(NodeStatus.TERM)));
    }

    /** A master that keeps failing does not show whether it is in an election. It leads while a quorum is in none. */
    private boolean leadsWithErrors(final ProcessReading master)
    {
        return master.state().equals("unhealthy") && master.status().path(NodeStatus.ROLE).asText().equals("leader") &&
            masters().stream().filter((other) -> !other.isDown() && !other.state().equals("starting"))
                .filter((other) -> other.number(NodeStatus.TERM) == master.number(NodeStatus.TERM))
                .count() > masters().size() / 2;
    }

    /** Returns the master that has applied most of the log. */
    ProcessReading newest()
    {
        return Collections.max(masters(), Comparator.comparingLong((master) -> master.number(NodeStatus.POSITION)));
    }

    long position()
    {
        return newest().number(NodeStatus.POSITION);
    }

    long lagBytes(final ProcessReading master)
    {
        return position() - master.number(NodeStatus.POSITION);
    }

    /** Returns the number of masters that may fail now. */
    long failureTolerance()
    {
        final long ready = masters().stream().filter((master) ->
            master.status().path("healthy").asBoolean() && lagBytes(master) <= NodeStatus.BEHIND_BYTES_MAX).count();
        return Math.max(0, ready - (masters().size() / 2 + 1));
    }

    /** Returns a process as the pages of the console receive it. */
    ObjectNode toJson(final ProcessReading process)
    {
        return process.toJson(isDrained(process));
    }

    /** An empty node is not drained yet while the players that it has moved are reconnecting. */
    boolean isDrained(final ProcessReading node)
    {
        return node.row().path("load").asLong() + node.number("tickets") == 0 && operations.stream().map(Operation::new)
            .noneMatch((it) -> it.isActive() && it.text("target").equals("node-" + node.row().path("id")));
    }
}
