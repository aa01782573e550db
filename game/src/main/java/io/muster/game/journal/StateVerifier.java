package io.muster.game.journal;

import io.muster.game.Game;
import io.muster.game.InstanceDescription;
import io.muster.game.Player;
import io.muster.game.Room;
import io.muster.game.Stage;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.WrappingGame;
import io.muster.game.typed.SnapshotDifference;
import io.muster.game.typed.TypedGame;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the state of a replayed game with the recorded state of the live run. */
final class StateVerifier
{
    private final CapturedState live;
    private final GameRunner replayed;

    StateVerifier(final CapturedState live, final GameRunner replayed)
    {
        this.live = live;
        this.replayed = replayed;
    }

    /**
     * Returns a description of the first difference, or null.
     *
     * @param snapshot of the replayed game.
     */
    String difference(final DirectBuffer snapshot)
    {
        final int offset = ByteComparison.firstDifference(live.snapshot, snapshot);
        return Stream.of(
            replayed.stage().random().state() == live.random ? null : "the sequence of random numbers differs",
            tags(replayed.stage().description().tags()),
            attributes(replayed.stage().description()),
            live.hasPlayers ? players(replayed.stage()) : null,
            live.hasPlayers ? timers() : null,
            spectators(),
            live.hasRoom ? room(replayed.room()) : null,
            replayed.writeCount() == live.writeCount ? null :
                "number of writes, live: " + live.writeCount + ", replay: " + replayed.writeCount(),
            offset < 0 ? null : state(offset, snapshot))
            .filter(Objects::nonNull).findFirst().orElse(null);
    }

    private String state(final int offset, final DirectBuffer snapshot)
    {
        final Game game = replayed.game() instanceof WrappingGame wrapper ? wrapper.wrapped() : replayed.game();
        final SnapshotDifference first =
            game instanceof TypedGame<?> typed ? SnapshotDifference.of(typed, live.snapshot, snapshot) : null;
        return first == null ? "state, " + ByteComparison.difference(offset, live.snapshot, snapshot) :
            first.field() + ", live: " + first.one() + ", replay: " + first.other();
    }

    private String tags(final long tags)
    {
        final int tag = Long.numberOfTrailingZeros(live.tags ^ tags);
        return live.tags == tags ? null : "tag number " + tag + ", live: " + set((live.tags & 1L << tag) != 0) +
            ", replay: " + set((tags & 1L << tag) != 0);
    }

    private static String set(final boolean isSet)
    {
        return isSet ? "set" : "not set";
    }

    private String attributes(final InstanceDescription description)
    {
        for (final int number : live.attributes.keySet())
        {
            final long value = live.attributes.get(number);
            if (number >= description.schema().attributes().size())
            {
                return "attribute number " + number + ", live: set, replay: not declared by the game type";
            }
            if (!description.isSet(number) || MessageConverter.valueOf(description, number) != value)
            {
                return "attribute " + description.schema().attributes().get(number).name() + ", live: " + value +
                    ", replay: " +
                    (description.isSet(number) ? MessageConverter.valueOf(description, number) : "not set");
            }
        }
        return live.attributes.size() == description.attributeCount() ? null : "attributes that are set, live: " +
            live.attributes.size() + ", replay: " + description.attributeCount();
    }

    private String players(final Stage stage)
    {
        return IntStream.range(0, live.players.length)
            .filter((seat) -> !Objects.equals(live.players[seat], stage.player(seat)) ||
                live.areDisconnected[seat] != stage.isDisconnected(seat))
            .mapToObj((seat) -> "seat " + seat + ", live: " + player(live.players[seat], live.areDisconnected[seat]) +
                ", replay: " + player(stage.player(seat), stage.isDisconnected(seat)))
            .findFirst().orElse(null);
    }

    private static String player(final Player player, final boolean isDisconnected)
    {
        return player == null ? "free" : player.name() + (isDisconnected ? " (disconnected)" : "");
    }

    private String spectators()
    {
        final Map<Integer, Player> spectators = new TreeMap<>();
        IntStream.range(0, replayed.setup().type().spectatorsMax())
            .filter((number) -> replayed.stage().spectator(number) != null)
            .forEach((number) -> spectators.put(number, replayed.stage().spectator(number)));
        return spectators.equals(live.spectators) ? null :
            "spectators, live: " + namesOf(live.spectators) + ", replay: " + namesOf(spectators);
    }

    private static List<String> namesOf(final Map<Integer, Player> spectators)
    {
        return spectators.values().stream().map(Player::name).toList();
    }

    private String room(final Room room)
    {
        final String liveAccess = access(live.isLocked, live.origin.isUnlisted());
        final String replayedAccess = access(room.isLocked(), room.isUnlisted());
        if (!liveAccess.equals(replayedAccess))
        {
            return "room, live: " + liveAccess + ", replay: " + replayedAccess;
        }
        final int offset = ByteComparison.firstDifference(live.label, room.label());
        return offset < 0 ? null : "label, " + ByteComparison.difference(offset, live.label, room.label());
    }

    private static String access(final boolean isLocked, final boolean isUnlisted)
    {
        return (isLocked ? "locked" : "open") + " and " + (isUnlisted ? "unlisted" : "listed");
    }

    private String timers()
    {
        return IntStream.range(0, Stage.TIMERS_MAX)
            .filter((timer) -> live.timers.dueTick(timer) != replayed.timers().dueTick(timer) ||
                live.timers.dueTick(timer) != 0 && live.timers.period(timer) != replayed.timers().period(timer))
            .mapToObj((timer) -> "timer " + timer + ", live: " +
                due(live.timers.dueTick(timer), live.timers.period(timer)) + ", replay: " +
                due(replayed.timers().dueTick(timer), replayed.timers().period(timer)))
            .findFirst().orElse(null);
    }

    private static String due(final long tick, final int period)
    {
        return tick == 0 ? "not set" : "due at tick " + tick + (period == 0 ? "" : ", then every " + period + " ticks");
    }
}
