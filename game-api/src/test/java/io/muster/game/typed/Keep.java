package io.muster.game.typed;

import io.muster.game.Player;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import static io.muster.game.typed.SeenBy.Audience.OWNER;
import static io.muster.game.typed.SeenBy.Audience.TEAM;

/** A game with maps, sets, references and sealed types. The test changes its state. */
@Rules(name = "keep", seatsMax = 3, spectatorsMax = 2, ticksPerSecond = 2, rewindTicks = 2,
    spectatorsSee = Rules.Spectators.NEAR)
final class Keep extends TypedGame<Keep.Yard>
{
    static final int CELL = 10;

    enum Side
    {
        RED, BLUE
    }

    sealed interface Loot
    {
    }

    record Sword(int edge) implements Loot
    {
    }

    record Potion(Side colour) implements Loot
    {
    }

    sealed interface News extends TypedEvent
    {
        record Spawned(int id) implements News
        {
        }
    }

    static class Body
    {
        int x;
        int y;
    }

    static final class Knight extends Body
    {
        @Owner
        int seat;
        @SeenBy(OWNER)
        Side side = Side.RED;
        @SeenBy(TEAM)
        int gold;
        Knight foe;
    }

    static final class Yard
    {
        @Near(CELL)
        @Max(8)
        final Entities<Knight> knights = new Entities<>();
        @IdIn("knights")
        @Max(2)
        final List<Knight> champions = new ArrayList<>();
        @Max(3)
        final Map<String, Loot> chests = new HashMap<>();
        @Max(2)
        final EnumMap<Side, Integer> scores = new EnumMap<>(Side.class);
        @Max(3)
        final Set<Side> ready = new HashSet<>();
        @MayBeNull
        @Max(2)
        final Loot[] shelf = new Loot[2];
        Optional<Side> winner = Optional.empty();
    }

    @Override
    public void join(final int seat, final Player player)
    {
        state.knights.put(seat, new Knight()).seat = seat;
        broadcast(new News.Spawned(seat));
    }

    @Input
    void ping(final int seat)
    {
        send(seat, new News.Spawned(seat));
    }

    Yard past(final int seat)
    {
        return seenBy(seat);
    }
}
