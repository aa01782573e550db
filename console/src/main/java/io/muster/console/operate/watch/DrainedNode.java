package io.muster.console.operate.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.stream.Collectors;

/** The target of a drain. @param name such as {@code session-1} or {@code node-11}. */
record DrainedNode(String name, long id, ProcessKind kind)
{
    private static final int NODES_MAX = 10_000;

    /**
     * Finds a node by its name in the list of processes, or else by its id among the registered nodes.
     *
     * @param keepsId true to call a node {@code node-11} if its id is given, as the admin API does.
     * @throws io.muster.node.error.CodedException NODE_UNKNOWN.
     */
    static DrainedNode find(final Cluster cluster, final String name, final boolean keepsId)
    {
        final List<ObjectNode> listed = name.matches(keepsId ? "(node-)?\\d+" : "node-\\d+") ? List.of() :
            cluster.items(ClusterCall.PROCESSES).stream()
                .filter((row) -> !row.path("kind").asText().equals(ProcessKind.MASTER.word())).toList();
        final List<ObjectNode> rows = listed.isEmpty() ? cluster.rows("nodes", "", null, NODES_MAX) : listed;
        final List<DrainedNode> nodes = rows.stream()
            .map((row) -> new DrainedNode(listed.isEmpty() ? "node-" + row.path("id") : row.path("name").asText(),
                row.path("id").asLong(), ProcessKind.ofWord(row.path("kind").asText()).orElseThrow()))
            .toList();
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

    String question(final boolean moves)
    {
        return moves && kind == ProcessKind.GAME ? "Move the instances of " + name + "? It takes no new ones." :
            kind.drainTexts().question().replace("{node}", name);
    }

    /** Returns the words that follow the number of the drain's progress. */
    String parts()
    {
        return kind.drainTexts().progress();
    }
}
