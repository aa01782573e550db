package io.muster.operations.cluster.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads and changes the spools of all game nodes, which hold the writes that wait for the store. */
record Spools(Supplier<LocalCluster> cluster)
{
    /** Returns a row for each game node. */
    ArrayNode status()
    {
        final ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        for (final LocalNode node : gameNodes())
        {
            final Optional<NodeStatus> status = cluster.get().status(node);
            final ObjectNode row = rows.addObject().put("node", node.name()).put("isReplying", status.isPresent());
            status.ifPresent((gauges) -> row.put("writes", gauges.number("spool_writes"))
                .put("bytes", gauges.number("spool_bytes")).put("limitBytes", gauges.number("spool_limit_bytes"))
                .put("oldestMs", gauges.number("spool_oldest_ms"))
                .put("parkedOwners", gauges.number("spool_parked_owners")));
        }
        return rows;
    }

    /** Returns the parked owners as {@code items}, and the names of the nodes that do not reply. */
    ObjectNode parked()
    {
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        final ArrayNode items = page.putArray("items");
        final ArrayNode silent = page.putArray("silentNodes");
        gameNodes().forEach((node) -> ask(node, "/store/parked").ifPresentOrElse(
            (owners) -> owners.forEach((it) -> items.addObject().put("node", node.name()).setAll((ObjectNode)it)),
            () -> silent.add(node.name())));
        return page;
    }

    /**
     * Retries or skips the refused write of an owner, on each node that has parked the owner.
     *
     * @throws CodedException OWNER_NOT_PARKED, or RESULT_UNKNOWN.
     */
    ObjectNode change(final WorldCall call, final long owner)
    {
        final List<LocalNode> nodes = gameNodes().stream().filter((node) -> ask(node, "/store/parked").stream()
            .flatMap(JsonNode::valueStream).anyMatch((it) -> it.path("owner").asLong() == owner)).toList();
        if (nodes.isEmpty())
        {
            throw ErrorCode.OWNER_NOT_PARKED.exception("no game node that replies has parked the owner " + owner);
        }
        nodes.forEach((node) -> ask(node, "/store/" + call.word() + "?owner=" + owner).orElseThrow(() ->
            ErrorCode.RESULT_UNKNOWN.exception(node + " has not confirmed the change; see ./muster store parked")));
        return JsonNodeFactory.instance.objectNode()
            .put("outcome", (call == WorldCall.SKIP ? "skipped" : "sent again") +
            " on " + nodes.stream().map(LocalNode::name).collect(Collectors.joining(", ")));
    }

    private List<LocalNode> gameNodes()
    {
        return cluster.get().nodes(ProcessKind.GAME);
    }

    private Optional<JsonNode> ask(final LocalNode node, final String path)
    {
        return cluster.get().command(node, path).map(WorldNodes::parse);
    }
}
