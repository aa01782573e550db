package io.muster.console.operate.watch;

import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.ProcessKind;
import io.muster.console.remote.AdminClient;
import io.muster.node.error.ErrorCode;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The target of a drain. @param name such as {@code session-1} or {@code node-11}. */
record DrainedNode(String name, long id, ProcessKind kind)
{
    private static final int NODES_MAX = 10_000;

    /** Finds a node that {@code up} has started. @throws io.muster.node.error.CodedException NODE_UNKNOWN. */
    static DrainedNode find(final LocalCluster cluster, final String name)
    {
        return find(name, cluster.nodes().stream().map(LocalNode::spec)
            .filter((spec) -> spec.kind() != ProcessKind.MASTER)
            .map((spec) -> new DrainedNode(spec.name(), spec.nodeId(), spec.kind())).toList());
    }

    /** Finds a node of a cluster elsewhere by its id. @throws io.muster.node.error.CodedException NODE_UNKNOWN. */
    static DrainedNode find(final AdminClient api, final String name)
    {
        return find(name, api.read("nodes", "", null, NODES_MAX).rows().stream()
            .map((row) -> new DrainedNode(
                "node-" + row.path("id"), row.path("id").asLong(),
                ProcessKind.valueOf(row.path("kind").asText().toUpperCase(Locale.ROOT))))
            .toList());
    }

    private static DrainedNode find(final String name, final List<DrainedNode> nodes)
    {
        return nodes.stream().filter((node) -> name.equals(node.name) || name.equals(String.valueOf(node.id)))
            .findFirst().orElseThrow(() -> ErrorCode.NODE_UNKNOWN.exception("there is no node to drain named " +
                name + "; there are " + nodes.stream().map(DrainedNode::name).collect(Collectors.joining(", "))));
    }

    @Override
    public String toString()
    {
        return name;
    }

    boolean isSession()
    {
        return kind == ProcessKind.SESSION;
    }

    String question()
    {
        return kind.drainTexts().question().replace("{node}", name);
    }

    /** Returns the words that follow the number of the drain's progress. */
    String parts()
    {
        return kind.drainTexts().progress();
    }
}
