package io.muster.operations.join;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.Preflight;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.Optional;

/**
 * Finds the nodes of joined machines in the masters' table of nodes, so that no hosts file has to list them. Their ids
 * have a range of their own, and their ports follow each other as in {@link NodeSpec}. So the record of such a node
 * also gives its name and the address of its status page.
 */
public final class JoinedNodes
{
    /** The lowest number of a joined machine. Lower numbers are left to the nodes that operators set up. */
    public static final int NUMBER_MIN = 101;
    public static final int NUMBER_MAX = 9_999;

    private static final int SESSION_IDS = 910_000;
    private static final int GAME_IDS = 920_000;

    private JoinedNodes()
    {
    }

    /** Returns the session node or the game node of a joined machine. */
    static NodeSpec spec(final ProcessKind kind, final int number, final String host, final int firstPort)
    {
        return new NodeSpec(kind, number, idOf(kind, number), host, firstPort, null, null, null);
    }

    static int idOf(final ProcessKind kind, final int number)
    {
        return (kind == ProcessKind.SESSION ? SESSION_IDS : GAME_IDS) + number;
    }

    /** Returns the node of a record, or empty unless it is of a joined machine. */
    public static Optional<NodeSpec> of(final JsonNode row)
    {
        final ProcessKind kind = row.path("kind").asText().equals("session") ? ProcessKind.SESSION : ProcessKind.GAME;
        final int number = row.path("id").asInt() - idOf(kind, 0);
        final String events = row.path("eventEndpoint").asText();
        final int colon = events.lastIndexOf(':');
        if (number < NUMBER_MIN || number > NUMBER_MAX || !row.path("kind").asText().equals(kind.word()) ||
            !events.matches("[\\w.:\\[\\]-]+:\\d{1,5}"))
        {
            return Optional.empty();
        }
        final NodeSpec node = spec(kind, number, Endpoint.withoutBrackets(events.substring(0, colon)),
            Integer.parseInt(events.substring(colon + 1)));

        return Optional.of(node).filter((it) -> row.path("playEndpoint").asText().endsWith(":" + it.playPort()));
    }

    /** True for a joined node that has stopped after a drain. The masters keep its record until they need the slot. */
    public static boolean isRetired(final JsonNode row)
    {
        return !row.path("up").asBoolean() && row.path("draining").asBoolean() && of(row).isPresent();
    }

    /** Returns a cluster with the joined nodes among some records, unless they are retired or listed already. */
    public static LocalCluster addTo(final LocalCluster listed, final List<? extends JsonNode> rows)
    {
        return listed.with(rows.stream().filter((row) -> !isRetired(row)).flatMap((row) -> of(row).stream())
            .filter((joined) -> listed.nodes().stream().noneMatch(
                (node) -> node.spec().nodeId() == joined.nodeId() || node.name().equals(joined.name())))
            .toList());
    }

    /** Returns a cluster with the joined nodes that its masters know; without these nodes if no master replies. */
    public static LocalCluster addTo(final LocalCluster listed)
    {
        try
        {
            return isOnLoopback(listed) ? listed : addTo(listed, rowsOf(listed));
        }
        catch (final CodedException silent)
        {
            return listed;
        }
    }

    /** Returns the records of all nodes. @throws CodedException REPLICAS_UNREACHABLE. */
    public static List<? extends JsonNode> rowsOf(final LocalCluster cluster)
    {
        return new Records(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER))).all("nodes", "");
    }

    /** True if no other machine can reach the masters. */
    public static boolean isOnLoopback(final LocalCluster cluster)
    {
        return Preflight.isLoopback(cluster.nodes(ProcessKind.MASTER).get(0).spec().host());
    }
}
