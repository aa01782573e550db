package io.muster.operations.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.node.error.CodedException;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The games that cannot leave their nodes before a stop or a drain, and why. It is read from the masters' tables and
 * the status pages of game nodes. The masters count what really happens.
 */
public final class GameForecast
{
    /** Maximum number of sentences, and of ids in each. The others are only counted. */
    static final int NAMED_MAX = 10;

    /** The failures of a standby that a move does not repeat. */
    private static final Set<String> PASSING =
        Set.of("", "NO_OTHER_NODE", "STANDBY_SILENT", "GAME_NODE_LOST", "NODE_DRAINING");
    private static final Set<String> STOPS = Set.of("stop", "restart", "replace", "roll", "leave", "down");

    private final Map<GameGroup, List<Long>> groups = new LinkedHashMap<>();
    private final Map<Long, Optional<JsonNode>> pages = new HashMap<>();
    private final JsonNode change;
    private final String kind;
    private final BiFunction<String, String, List<ObjectNode>> tables;
    private final LongFunction<Optional<JsonNode>> statusOf;

    /** @param fate {@code ends}, {@code saved} or {@code stays}. */
    private record GameGroup(String node, String game, String fate, String cause)
    {
    }

    /**
     * @param tables   returns the rows of a table that satisfy conditions.
     * @param statusOf returns the status page of a node by its id, if it is known and replies.
     */
    GameForecast(
        final JsonNode change,
        final BiFunction<String, String, List<ObjectNode>> tables,
        final LongFunction<Optional<JsonNode>> statusOf)
    {
        this.change = change;
        this.tables = tables;
        this.statusOf = statusOf;
        kind = change.path("kind").asText();
    }

    /**
     * Returns the counts {@code ends}, {@code saved} and {@code stays}, and the {@code sentences} for an operator.
     *
     * @param change a body of {@code POST /v1/operations}; its kind may also be {@code leave} or {@code down}.
     * @throws CodedException if no master replies.
     */
    public static ObjectNode of(final LocalCluster cluster, final JsonNode change)
    {
        final List<String> names = List.of(change.path("target").asText().split(","));
        final Map<Long, String> targets = new LinkedHashMap<>();
        names.stream().filter((name) -> name.matches("(node-)?\\d{1,9}")).map((name) -> name.replace("node-", ""))
            .forEach((id) -> targets.put(Long.valueOf(id), "node-" + id));
        final Map<Long, LocalNode> listed = new HashMap<>();
        for (final LocalNode node : cluster.nodes(ProcessKind.GAME))
        {
            final long id = node.spec().nodeId();
            listed.put(id, node);
            if (targets.containsKey(id) || Stream.of("all", "game", node.name()).anyMatch(names::contains))
            {
                targets.put(id, node.name());
            }
        }
        return new GameForecast(change, tablesOf(cluster), (id) ->
            Optional.ofNullable(listed.get(id)).flatMap((node) -> cluster.page(node, "/status"))).read(targets);
    }

    /** Returns the same for a node that its supervisor stops. @param status its status page, if it replies. */
    public static ObjectNode ofLeaving(final LocalCluster masters, final long nodeId, final Optional<JsonNode> status)
    {
        return new GameForecast(JsonNodeFactory.instance.objectNode().put("kind", "leave"), tablesOf(masters),
            (id) -> status.filter((page) -> id == nodeId)).read(Map.of(nodeId, "node-" + nodeId));
    }

    private static BiFunction<String, String, List<ObjectNode>> tablesOf(final LocalCluster cluster)
    {
        return new Records(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER)))::all;
    }

    /** Prints the sentences of a forecast. A forecast that cannot be read does not prevent the operation. */
    public static void print(final Supplier<JsonNode> forecast, final Consumer<String> out)
    {
        try
        {
            forecast.get().path("sentences").forEach((sentence) -> out.accept(sentence.asText()));
        }
        catch (final CodedException ex)
        {
            out.accept("It is not known which games cannot move: " + ex.getMessage());
        }
    }

    /** @param targets the names of nodes by their ids. */
    ObjectNode read(final Map<Long, String> targets)
    {
        final List<ObjectNode> nodes = targets.isEmpty() ? List.of() : tables.apply("nodes", "kind=game up=yes");
        final List<ObjectNode> loaded = nodes.stream()
            .filter((node) -> targets.containsKey(idOf(node)) && node.path("load").asLong() > 0).toList();
        final Map<Long, JsonNode> standbys = loaded.isEmpty() ? Map.of() : standbys();
        for (final ObjectNode node : loaded)
        {
            final List<Long> others = nodes.stream()
                .filter((it) -> it != node && !it.path("draining").asBoolean() && !it.path("suspended").asBoolean())
                .map(GameForecast::idOf).toList();
            for (final ObjectNode instance : tables.apply("instances", "node=" + idOf(node)))
            {
                if (!instance.path("over").asBoolean())
                {
                    add(targets.get(idOf(node)), idOf(node), instance,
                        standbys.getOrDefault(idOf(instance), MissingNode.getInstance()), others);
                }
            }
        }
        return toJson();
    }

    private Map<Long, JsonNode> standbys()
    {
        final Map<Long, JsonNode> byId = new HashMap<>();
        tables.apply("standbys", "").forEach((row) -> byId.put(idOf(row), row));
        return byId;
    }

    private static long idOf(final JsonNode row)
    {
        return row.path("id").asLong();
    }

    private void add(
        final String name, final long nodeId, final JsonNode instance, final JsonNode standby, final List<Long> others)
    {
        final String game = instance.path("type").asText();
        final String code = standby.path("code").asText();
        final Optional<JsonNode> status = pages.computeIfAbsent(nodeId, statusOf::apply);
        final boolean lacksSnapshot = status.filter((it) -> lists(it, "games_without_snapshot", game)).isPresent();
        final boolean isReady = standby.path("phase").asText().equals("ready") && code.isEmpty();
        final String obstacle = kind.equals("drain") && !change.path("move").asBoolean() ?
            isEndedAtDeadline() ? "the drain has no --move" : null :
            isReady && !kind.equals("down") ? null :
            lacksSnapshot ? "the game has no snapshot" : obstacleOf(game, codeOfMove(code, status, others), others);
        if (obstacle == null)
        {
            return;
        }
        final boolean saves = status.filter((it) -> it.path("saves_games").asBoolean()).isPresent();
        final boolean isSavable = !lacksSnapshot && !code.startsWith("SNAPSHOT_");
        final String fate = !STOPS.contains(kind) ? isEndedAtDeadline() ? "ends" : "stays" :
            saves && isSavable ? "saved" : "ends";
        final String cause = obstacle + (!STOPS.contains(kind) || saves || !isSavable ? "" :
            status.isPresent() ? ", and the node saves no games" : ", and it is not known if the node saves games");
        groups.computeIfAbsent(new GameGroup(name, game, fate, cause), (it) -> new ArrayList<>()).add(idOf(instance));
    }

    /** A standby stays in its region, but a move does not. A node whose page is not known may be elsewhere. */
    private String codeOfMove(final String code, final Optional<JsonNode> status, final List<Long> others)
    {
        final String region = status.map((it) -> it.path("region").asText()).orElse("");
        return code.equals("NO_OTHER_NODE") && !region.isEmpty() &&
            others.stream().map((id) -> pages.computeIfAbsent(id, statusOf::apply))
            .anyMatch((page) -> page.isEmpty() || !page.get().path("region").asText().equals(region)) ? "" : code;
    }

    private boolean isEndedAtDeadline()
    {
        return change.path("atDeadline").asText().equals("stop");
    }

    /** Returns the reason for which an instance without a ready standby cannot move, or null. */
    private String obstacleOf(final String game, final String code, final List<Long> others)
    {
        if (!PASSING.contains(code))
        {
            return "the standby has failed with " + code + " (" + RefusalSentences.of(RefusalCode.valueOf(code)) + ")";
        }
        if (kind.equals("down"))
        {
            return "all nodes stop";
        }
        // A successor is started first. A node whose page is not known may have the game.
        if (!change.has("by") && others.stream().map((id) -> pages.computeIfAbsent(id, statusOf::apply))
            .noneMatch((page) -> page.isEmpty() || lists(page.get(), NodeStatus.GAME_TYPES, game)))
        {
            return "no other node in service has the game";
        }
        if (change.path("now").asBoolean() || change.path("graceMs").asLong(1) == 0)
        {
            return "there is no drain, and no standby is ready";
        }
        return code.equals("NO_OTHER_NODE") && !change.has("by") ? "no other node has room (NO_OTHER_NODE)" : null;
    }

    private static boolean lists(final JsonNode status, final String name, final String game)
    {
        return List.of(status.path(name).asText().split(",")).contains(game);
    }

    private ObjectNode toJson()
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("ends", 0).put("saved", 0).put("stays", 0);
        groups.forEach((group, ids) -> json.put(group.fate, json.path(group.fate).asInt() + ids.size()));
        final ArrayNode sentences = json.putArray("sentences");
        // To save its games is what `down` is for.
        final List<GameGroup> named = groups.keySet().stream()
            .filter((group) -> !kind.equals("down") || group.fate.equals("ends"))
            .sorted(Comparator.comparing(GameGroup::fate)).toList();
        named.stream().limit(NAMED_MAX).forEach((group) -> sentences.add(sentenceOf(group, groups.get(group))));
        if (named.size() > NAMED_MAX)
        {
            sentences.add("In all, " + json.path("ends") + " instances will end, and " +
                (json.path("saved").asInt() + json.path("stays").asInt()) + " others cannot move.");
        }
        return json;
    }

    private String sentenceOf(final GameGroup group, final List<Long> ids)
    {
        final String fate = switch (group.fate)
        {
            case "saved" -> "cannot move and will be saved";
            case "stays" -> "cannot move and will stay";
            default -> kind.equals("drain") ? "will end at the deadline" : "will end";
        };
        return group.node + ": " + ids.size() + (ids.size() == 1 ? " instance of " : " instances of ") + group.game +
            " " + fate + ", since " + group.cause + ": " +
            ids.stream().sorted().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", ")) +
            (ids.size() > NAMED_MAX ? " and " + (ids.size() - NAMED_MAX) + " more" : "");
    }
}
