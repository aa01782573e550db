package io.muster.game.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ValueStringEncoder;
import io.muster.codecs.match.TextHash;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Room;
import io.muster.game.engine.Roster.RosterEntry;
import io.muster.game.json.JsonText;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Answers the requests of one server: those of Agones, and those below {@code /muster}. */
final class SdkRoutes
{
    /** The calls of one server that have no outcome. A further call is refused. */
    private static final int CALLS_MAX = 256;
    private static final int KEY_CHARS_MAX = 200;
    /** A player that leaves within this time before the result has seen the end. An earlier leaver has lost. */
    private static final long PARTING_NS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicInteger openCalls = new AtomicInteger();
    private final EngineServer server;
    private final String host;
    private final EngineLink link;

    SdkRoutes(final EngineServer server, final String host, final EngineLink link)
    {
        this.server = server;
        this.host = host;
        this.link = link;
    }

    /** @throws SdkRefusal which may also be the failure of the future. */
    CompletableFuture<ObjectNode> answer(final String route, final JsonNode body, final long nowNs)
    {
        return switch (route)
        {
            case SdkPort.GAME_SERVER -> CompletableFuture.completedFuture(ServerViews.gameServer(server, host));
            case "POST /muster/check" ->
                CompletableFuture.completedFuture(running().roster.withPass(text(body, "pass")).whole());
            case "POST /muster/leave" ->
                game().release(game().roster.withId(text(body, "player")), body.path("text").asText(""));
            case "POST /muster/result" -> game().result(ranksOf(body, nowNs));
            case "POST /muster/room" -> game().changeRoom(roomChangeOf(body));
            case "POST /muster/call" -> call(body);
            default -> route.contains(TrackedPlayers.PATH) ? track(route, body) : change(route, body, nowNs);
        };
    }

    private CompletableFuture<ObjectNode> track(final String route, final JsonNode body)
    {
        final ObjectNode before = server.tracked == null ? null : server.tracked.status();
        server.tracked = before == null ? new TrackedPlayers(server.type.file.seats()) : server.tracked;
        final ObjectNode reply = server.tracked.answer(route, body);
        server.revision += server.tracked.status().equals(before) ? 0 : 1;
        return CompletableFuture.completedFuture(reply);
    }

    private CompletableFuture<ObjectNode> change(final String route, final JsonNode body, final long nowNs)
    {
        switch (route)
        {
            case SdkPort.HEALTH -> server.ping(nowNs);
            case "POST /ready" -> server.ready(nowNs);
            case "POST /allocate" -> server.enter(ServerState.ALLOCATED, nowNs);
            case "POST /shutdown" -> server.shutDown(nowNs);
            case "POST /reserve" -> server.reserve(body.path("seconds").asLong(), nowNs);
            case "PUT /metadata/label" -> server.put(server.labels, text(body, "key"), body.path("value").asText(""));
            case "PUT /metadata/annotation" ->
                server.put(server.annotations, text(body, "key"), body.path("value").asText(""));
            default -> throw new SdkRefusal(RefusalCode.METHOD_UNKNOWN, "there is no " + JsonText.shortened(route));
        }
        return CompletableFuture.completedFuture(JSON.createObjectNode());
    }

    private EngineGame game()
    {
        if (server.game == null)
        {
            throw new SdkRefusal(RefusalCode.INSTANCE_UNKNOWN, "this server has no instance");
        }
        return server.game;
    }

    private EngineGame running()
    {
        if (game().isOver)
        {
            throw new SdkRefusal(RefusalCode.INSTANCE_ENDED, "the instance has ended");
        }
        return game();
    }

    private static String text(final JsonNode body, final String key)
    {
        SdkRefusal.require(body.path(key).isTextual() || body.path(key).isIntegralNumber(), key + " must be a text");
        return body.path(key).asText();
    }

    /** A misspelt key would silently change the meaning of a request. */
    private static void allow(final JsonNode body, final String... keys)
    {
        SdkRefusal.require(body.isObject() && body.properties().stream()
            .allMatch((it) -> List.of(keys).contains(it.getKey())),
            "the keys are " + String.join(", ", keys));
    }

    private Map<Player, Integer> ranksOf(final JsonNode body, final long nowNs)
    {
        allow(body, "teams", "players", "instance");
        SdkRefusal.require(server.instances < 2 || body.has("instance"),
            "this server is used again, so its result must have the id of its instance");
        if (body.has("instance") && !text(body, "instance").equals(Roster.idOf(game().instanceId)))
        {
            throw new SdkRefusal(RefusalCode.INSTANCE_ENDED, "this server has another instance now");
        }
        SdkRefusal.require(Stream.of("teams", "players").allMatch((it) -> !body.has(it) || body.get(it).isObject()),
            "expected {\"teams\": {TEAM: RANK}} or {\"players\": {ID: RANK}}");
        final Map<RosterEntry, Integer> ranks = new HashMap<>();
        final List<RosterEntry> all = game().roster.all();
        final int loss = body.path("teams").valueStream().mapToInt(SdkRoutes::rankOf).reduce(2, Math::max);
        body.path("teams").properties().forEach((team) ->
        {
            SdkRefusal.require(team.getKey().matches("[1-9]\\d{0,2}"), "a team is a number from 1");
            all.stream().filter((it) -> it.player().team() == Integer.parseInt(team.getKey()))
                .forEach((it) -> ranks.put(it, hasQuit(it, nowNs) ? loss : rankOf(team.getValue())));
        });
        body.path("players").properties().forEach((player) ->
        {
            final long userId = game().roster.withId(player.getKey()).player().userId();
            all.stream().filter((it) -> it.player().userId() == userId)
                .forEach((it) -> ranks.put(it, rankOf(player.getValue())));
        });
        SdkRefusal.require(!ranks.isEmpty(), "the result ranks no player; only the players of a queue have teams");
        // A result has room for as many players as the largest instance, so the oldest leavers are left out.
        return ranks.keySet().stream()
            .sorted(Comparator.comparing((RosterEntry it) -> it.state() == Roster.SeatState.LEFT)
            .thenComparing((it) -> -all.indexOf(it))).limit(GameType.SEATS_MAX)
            .collect(Collectors.toMap(RosterEntry::player, ranks::get));
    }

    private static boolean hasQuit(final RosterEntry player, final long nowNs)
    {
        return player.state() == Roster.SeatState.LEFT && nowNs - player.sinceNs() > PARTING_NS;
    }

    private static int rankOf(final JsonNode rank)
    {
        SdkRefusal.require(rank.canConvertToExactIntegral() && rank.asDouble() >= 0 &&
            rank.asDouble() <= GameType.SEATS_MAX,
            "a rank is 1 for the best, up to " + GameType.SEATS_MAX + "; or 0 for unrated");
        return rank.asInt();
    }

    private static Consumer<Room> roomChangeOf(final JsonNode body)
    {
        allow(body, "isLocked", "isUnlisted", "label");
        SdkRefusal.require(body.properties().stream().allMatch((it) ->
            it.getKey().equals("label") ? it.getValue().isTextual() : it.getValue().isBoolean()),
            "label is a text, and the other keys are true or false");
        return (room) ->
        {
            room.lock(body.path("isLocked").asBoolean(room.isLocked()));
            room.unlist(body.path("isUnlisted").asBoolean(room.isUnlisted()));
            Optional.ofNullable(body.get("label")).map(JsonNode::asText).ifPresent(room::label);
        };
    }

    /** Godot writes each number that it has read from JSON as a float, such as 3.0. */
    private static JsonNode withWholeNumbers(final JsonNode value)
    {
        value.properties().forEach((member) -> member.setValue(withWholeNumbers(member.getValue())));
        for (int i = 0; value.isArray() && i < value.size(); i++)
        {
            ((ArrayNode)value).set(i, withWholeNumbers(value.get(i)));
        }
        return value.isDouble() && value.canConvertToExactIntegral() && value.canConvertToLong() ?
            JSON.getNodeFactory().numberNode(value.asLong()) : value;
    }

    private CompletableFuture<ObjectNode> call(final JsonNode body)
    {
        allow(body, "method", "arguments", "player", "key");
        final String method = text(body, "method");
        final String arguments = body.hasNonNull("arguments") ? withWholeNumbers(body.get("arguments")).toString() :
            "{}";
        final String key = body.has("key") ? text(body, "key") : UUID.randomUUID().toString();
        SdkRefusal.require(method.matches("[\\w.-]{1,48}"), "a method is a name such as shop.buy");
        SdkRefusal.require(!key.isEmpty() && key.length() <= KEY_CHARS_MAX,
            "a key has 1 to " + KEY_CHARS_MAX + " characters");
        if (arguments.getBytes(UTF_8).length > ValueStringEncoder.lengthMaxValue())
        {
            throw new SdkRefusal(RefusalCode.PAYLOAD_TOO_LARGE,
                "arguments have at most " + ValueStringEncoder.lengthMaxValue() + " bytes");
        }
        final Player player = body.has("player") ? game().roster.withId(text(body, "player")).player() : null;
        if (player != null && !player.hasAccount())
        {
            throw new SdkRefusal(RefusalCode.ACCOUNT_REQUIRED, "the player is a visitor");
        }
        if (openCalls.get() >= CALLS_MAX)
        {
            throw new SdkRefusal(RefusalCode.RATE_LIMITED, CALLS_MAX + " calls of this server have no outcome yet");
        }

        // A restored cluster may use the id of an instance again, so the server is part of the scope.
        final String scope = server.uid + " " + (server.game == null ? 0 : server.game.instanceId);
        final CompletableFuture<ObjectNode> outcome = link.call(
            player == null ? 0 : player.accountId(), TextHash.of(scope + " " + method + " " + key), method, arguments);
        openCalls.incrementAndGet();
        return outcome.whenComplete((result, refusal) -> openCalls.decrementAndGet());
    }
}
