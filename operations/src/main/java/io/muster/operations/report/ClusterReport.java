package io.muster.operations.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the state of the masters from their status pages. */
public final class ClusterReport
{
    private final LocalCluster cluster;

    public ClusterReport(final LocalCluster cluster)
    {
        this.cluster = cluster;
    }

    /** Returns the leader, the numbers of the cluster, and how many masters may fail. */
    public ObjectNode summary()
    {
        final Map<LocalNode, Optional<NodeStatus>> masters = read();
        final ObjectNode summary = JsonNodeFactory.instance.objectNode();
        final Optional<NodeStatus> leader = leaderOf(masters);
        summary.put("leader", leader.map((status) -> status.spec().name()).orElse(null));
        leader.ifPresent((status) -> summary
            .put("term", status.term())
            .put("position", status.number(NodeStatus.POSITION))
            .put("nodes", status.number(NodeStatus.NODES))
            .put("users", status.number(NodeStatus.USERS))
            .put("instances", status.number(NodeStatus.INSTANCES)));
        leader.ifPresent((status) -> FillingTable.ofStatus(status.values()).forEach((table) -> table.addTo(summary)));
        final long end = leader.map((status) -> status.number(NodeStatus.POSITION)).orElse(Long.MAX_VALUE);
        final long level = masters.values().stream().flatMap(Optional::stream)
            .filter((status) -> end - status.number(NodeStatus.POSITION) <= NodeStatus.BEHIND_BYTES_MAX).count();
        return summary
            .put("masters", masters.size())
            .put("mastersUp", masters.values().stream().filter(Optional::isPresent).count())
            .put("failureTolerance", Math.max(0, level - (masters.size() / 2 + 1)));
    }

    /** Returns an object for each master. One that does not reply has the role {@code silent}. */
    public ObjectNode masters()
    {
        final Map<LocalNode, Optional<NodeStatus>> masters = read();
        final long end = leaderOf(masters).map((status) -> status.number(NodeStatus.POSITION)).orElse(0L);
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        final ArrayNode items = page.putArray("items");
        masters.forEach((master, status) ->
        {
            final ObjectNode item = items.addObject().put("name", master.name())
                .put("role", status.map(NodeStatus::role).orElse("silent"));
            status.ifPresent((known) -> item
                .put("term", known.term())
                .put("position", known.number(NodeStatus.POSITION))
                .put("lagBytes", Math.max(0, end - known.number(NodeStatus.POSITION))));
        });
        return page;
    }

    private Map<LocalNode, Optional<NodeStatus>> read()
    {
        final Map<LocalNode, Optional<NodeStatus>> masters = new LinkedHashMap<>();
        cluster.nodes(ProcessKind.MASTER).forEach((master) -> masters.put(master, cluster.status(master)));
        return masters;
    }

    private static Optional<NodeStatus> leaderOf(final Map<LocalNode, Optional<NodeStatus>> masters)
    {
        return masters.values().stream().flatMap(Optional::stream).filter(NodeStatus::isLeader)
            .max(Comparator.comparingLong(NodeStatus::term));
    }
}
