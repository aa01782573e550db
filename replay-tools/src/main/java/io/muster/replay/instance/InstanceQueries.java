package io.muster.replay.instance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.game.journal.JournalReplay;
import io.muster.game.typed.TypedGame;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Answers the questions of the web console about the past of an instance: its state at a tick, and its moves. Each
 * replay starts at the last captured state before the tick, so its length does not depend on the age of the instance.
 */
final class InstanceQueries
{
    /** A page of moves ends with the tick in which it has so many lines, or has taken so long. */
    private static final int LINES_MAX = 100;
    private static final long PAGE_NS_MAX = TimeUnit.SECONDS.toNanos(3);
    /** A page around a tick begins so many moves earlier. */
    private static final int MOVES_BEFORE = 40;

    private final List<Path> captures;
    private final ReplayTypes types;
    private long instanceId;
    private List<JournalPart> parts = List.of();
    /** The last replay for a state. Another seat or another branch of the same tick needs no new replay. */
    private InstanceReplay shown;
    private long shownTick;

    InstanceQueries(final List<Path> captures, final ReplayTypes types)
    {
        this.captures = captures;
        this.types = types;
    }

    /**
     * Returns the state after a tick.
     *
     * @param parameters {@code id}, and optionally {@code tick}, {@code seat} and {@code open}, as in the admin API.
     * @throws CodedException if the instance cannot be replayed.
     */
    ObjectNode state(final Map<String, String> parameters)
    {
        final long tick = locate(parameters, "tick");
        if (shown == null || shownTick != tick)
        {
            shown = null;
            shown = run(replayFrom(tick).toTick(tick));
            shownTick = tick;
        }

        final JournalReplay rerun = shown.rerun();
        final ObjectNode json = describe(shown).put("tick", rerun.tick());
        final ArrayNode seats = json.putArray("seats");
        IntStream.range(0, rerun.stage().seatsMax())
            .forEach((seat) -> seats.addObject().put("seat", seat).put("player", MoveList.playerOf(rerun, seat)));
        if (rerun.failure() != null)
        {
            json.put("exception", rerun.failure().toString());
        }
        if (rerun.game() instanceof final TypedGame<?> typed)
        {
            final String open = parameters.get("open");
            json.set("state", new StateBranches(open == null ? null : Set.copyOf(List.of(open.split(","))))
                .of(fieldsOf(typed, parameters.get("seat"), seats.size())));
        }
        return json;
    }

    private static Map<String, Object> fieldsOf(final TypedGame<?> game, final String seat, final int seats)
    {
        final int number = seat == null || seat.equals("spectators") ? -1 : Integer.parseInt(seat);
        if (number >= seats)
        {
            throw ErrorCode.OPTION_INVALID.exception("the instance has the seats 0 to " + (seats - 1));
        }
        return seat == null ? game.fields() : game.fieldsVisibleTo(number);
    }

    /**
     * Returns a page of moves.
     *
     * @param parameters {@code id}, and optionally {@code from} or {@code around}, as in the admin API.
     * @throws CodedException if the instance cannot be replayed.
     */
    ObjectNode moves(final Map<String, String> parameters)
    {
        if (parameters.containsKey("from"))
        {
            return movesFrom(locate(parameters, "from"));
        }

        final long tick = locate(parameters, "around");
        final long from = startBefore(tick);
        final ObjectNode page = movesFrom(from);
        final long next = page.path("next").asLong(Long.MAX_VALUE);
        // A page that ends too early shows how many ticks fit into a page.
        return next > tick ? page : movesFrom(tick - (next - from) / 2);
    }

    private ObjectNode movesFrom(final long from)
    {
        final ArrayNode items = JsonNodeFactory.instance.arrayNode();
        final MoveList moves = new MoveList(from, (line) ->
        {
            final ObjectNode item = line.headJson().put("call", line.callText());
            line.effects().forEach(item.putArray("effects")::add);
            items.add(line.exception == null ? item : item.put("crashed", true));
        });
        final long endNs = System.nanoTime() + PAGE_NS_MAX;
        final InstanceReplay replay = run(replayFrom(from).toTick(lastTick()).listing(moves)
            .until((tick) -> tick > from && (moves.count() >= LINES_MAX || System.nanoTime() - endNs > 0)));
        moves.finish();

        final ObjectNode json = describe(replay).put("from", from);
        moves.notes().forEach(json.withArray("notes")::add);
        json.set("items", items);
        final long next = Math.max(from, replay.rerun().tick()) + 1;
        return next > lastTick() ? json : json.put("next", next);
    }

    /** Finds the journal, and returns its tick that is nearest to a parameter; by default its last tick. */
    private long locate(final Map<String, String> parameters, final String name)
    {
        final long id = Long.parseLong(parameters.get("id"));
        final long tick = parameters.containsKey(name) ? Long.parseLong(parameters.get(name)) : Long.MAX_VALUE;
        // The journal of a running instance grows.
        if (id != instanceId || parts.isEmpty() || tick > lastTick())
        {
            instanceId = id;
            shown = null;
            parts = JournalPart.of(captures, id, true).stream().filter((part) -> part.ticks().hasCalls()).toList();
        }
        if (parts.isEmpty())
        {
            throw ErrorCode.NO_INSTANCE.exception("instance " + id + " is in none of the captures " + captures +
                ": its node is on another machine or has no capture.dir, or its files are already deleted");
        }
        return Math.max(firstTick(), Math.min(tick, lastTick()));
    }

    private long firstTick()
    {
        return parts.stream().flatMapToLong((part) -> Arrays.stream(part.ticks().starts())).min()
            .orElse(parts.get(0).firstTick());
    }

    private long lastTick()
    {
        return parts.get(parts.size() - 1).ticks().last();
    }

    private long startBefore(final long tick)
    {
        final long[] earlier = parts.stream().flatMapToLong((part) -> Arrays.stream(part.ticks().moves()))
            .filter((it) -> it <= tick).toArray();
        return Math.max(firstTick(), earlier.length <= MOVES_BEFORE ? 0 : earlier[earlier.length - MOVES_BEFORE]);
    }

    private InstanceReplay replayFrom(final long tick)
    {
        return new InstanceReplay(captures, instanceId, types).salvage().fromTick(tick).once(parts);
    }

    private InstanceReplay run(final InstanceReplay replay)
    {
        try
        {
            replay.onGameThread(replay::run);
        }
        catch (final CodedException ex)
        {
            // The node may have deleted files since they were read.
            parts = List.of();
            throw ex.error() != ErrorCode.NO_GAME ? ex : ErrorCode.NO_GAME.exception(ChildProcess.detailOf(ex) +
                (replay.version() == null ? " of the admin process" : "") +
                "; add its jar to the setting admin.gameJars");
        }
        if (replay.rerun().game() == null)
        {
            throw ErrorCode.INSTANCE_DIFFERS.exception("the game cannot continue instance " + instanceId +
                ", which may have run another version than that in admin.gameJars: " + replay.difference());
        }
        return replay;
    }

    private ObjectNode describe(final InstanceReplay replay)
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("instance", instanceId)
            .put("gameType", replay.rerun().type().name()).put("version", replay.version())
            .put("firstTick", firstTick()).put("lastTick", lastTick());
        replay.notes().forEach(json.putArray("notes")::add);
        return replay.difference() == null ? json : json.put("difference", replay.difference());
    }
}
