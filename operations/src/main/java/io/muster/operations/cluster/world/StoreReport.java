package io.muster.operations.cluster.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Joins the reports of all world nodes about the store. Each node has its own connections and statistics. */
final class StoreReport
{
    private static final int SLOW_OPERATIONS_MAX = 20;

    private final ArrayNode nodes = JsonNodeFactory.instance.arrayNode();
    private final ArrayNode statistics = nodes.arrayNode();
    private final Map<Integer, ObjectNode> shards = new TreeMap<>();
    private final List<ObjectNode> slowOperations = new ArrayList<>();
    private int slotsToMove;

    void addSilent(final String node)
    {
        nodes.addObject().put("node", node).put("isReplying", false);
    }

    /** @param status the reply of the node's page {@code /store/status}. */
    void add(final String node, final JsonNode status)
    {
        nodes.addObject().put("node", node).put("isReplying", true).put("queued", status.path("queued").asInt())
            .put("areAccountsAway", status.path("areAccountsAway").asBoolean());
        slotsToMove = Math.max(slotsToMove, status.path("slotsToMove").asInt());
        status.path("shards").forEach((shard) -> addShard(node, shard));
        status.path("slowOperations")
            .forEach((slow) -> slowOperations.add(nodes.objectNode().put("node", node).setAll((ObjectNode)slow)));
    }

    private void addShard(final String node, final JsonNode shard)
    {
        final int number = shard.path("number").asInt();
        final ObjectNode row = shards.computeIfAbsent(number, (ignored) -> nodes.objectNode().put("shard", number)
            .put("url", shard.path("url").asText()).put("slots", shard.path("slots").asInt()));
        final ArrayNode awayOn = row.withArray("awayOn");
        if (shard.path("isAway").asBoolean())
        {
            awayOn.add(node);
            row.set("problem", shard.get("problem"));
        }
        shard.path("operations").forEach((operation) ->
            statistics.addObject().put("node", node).put("shard", number).setAll((ObjectNode)operation));
    }

    ObjectNode toJson()
    {
        final ObjectNode json = nodes.objectNode().put("slotsToMove", slotsToMove);
        json.set("worldNodes", nodes);
        json.putArray("shards").addAll(shards.values());
        json.set("statistics", statistics);
        json.putArray("slowOperations").addAll(slowOperations.stream()
            .sorted(Comparator.comparingLong((slow) -> -slow.path("timeMs").asLong())).limit(SLOW_OPERATIONS_MAX)
            .toList());
        return json;
    }
}
