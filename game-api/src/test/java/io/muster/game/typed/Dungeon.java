package io.muster.game.typed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/** A game in ordinary Java, whose state does not fit its declaration. The test changes that state. */
@Rules(name = "dungeon", seatsMax = 2)
public final class Dungeon extends TypedGame<Dungeon.Level>
{
    static final Mob KING = new Mob();

    record Link(Object next)
    {
    }

    record Bid(int coins)
    {
        Bid
        {
            Objects.checkIndex(coins, 100);
        }
    }

    static final class Clan
    {
        final Set<Clan> allies = new HashSet<>();
        final String name;

        Clan(final String name)
        {
            this.name = name;
        }

        @Override
        public boolean equals(final Object other)
        {
            return other instanceof Clan clan && clan.name.equals(name);
        }

        @Override
        public int hashCode()
        {
            return name.hashCode();
        }
    }

    enum Mood
    {
        CALM, ANGRY
    }

    static class Mob
    {
        int hp = 100;
    }

    static final class Boss extends Mob
    {
        final List<Mob> minions = new ArrayList<>();

        Boss(final Mob minion)
        {
            minions.add(minion);
        }
    }

    record Won(String text, Integer points) implements TypedEvent
    {
    }

    static final class Level
    {
        String winner = "";
        Mood mood = Mood.CALM;
        Mob target = new Mob();
        @Max(4)
        final Entities<Mob> mobs = new Entities<>();
        @Max(2)
        List<String> log = new ArrayList<>();
        @Max(2)
        int[] dice = {};
        @Max(2)
        final List<Integer> fixed = Arrays.asList(1, 2);
        @Max(2)
        final List<Mob> guards = List.of(new Mob());
    }

    @Input
    void win(final int seat)
    {
        broadcast(new Won(stage.player(seat).name() + " wins!", null));
    }

    @Input
    void bid(final int seat, final Bid bid)
    {
        state.target.hp = bid.coins();
    }

    /** A game whose hidden fields have no slots. */
    @Rules(name = "vault", seatsMax = 1)
    public static final class Vault extends TypedGame<Vault.Secrets>
    {
        static final class Secrets
        {
            int open;
            @SeenBy(SeenBy.Audience.NOBODY)
            final Map<Mood, Integer> counts = new HashMap<>(Map.of(Mood.CALM, 1));
            @SeenBy(SeenBy.Audience.NOBODY)
            Object anything;
            @SeenBy(SeenBy.Audience.NOBODY)
            Secrets inner;
            @SeenBy(SeenBy.Audience.NOBODY)
            List<byte[]> hoard;
            @SeenBy(SeenBy.Audience.NOBODY)
            final Queue<String> turns = new PriorityQueue<>(Comparator.comparingInt(String::length));
        }
    }
}
