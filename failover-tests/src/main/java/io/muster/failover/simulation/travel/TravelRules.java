package io.muster.failover.simulation.travel;

import io.muster.game.Player;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The behaviour of all towns and dungeons of a world, and what a script can read of them. */
public final class TravelRules
{
    /** The user that dungeons decline. */
    public long declinedUserId;
    /** The user at whose {@code join} dungeons throw. */
    public long fatalUserId;
    /** The user that towns decline. */
    public long barredUserId;
    /** The user that towns do not hand over. */
    public long keptUserId;
    /** The ticks after which a dungeon sends its players home. */
    public int dungeonTicks = 10;
    /** The calls of {@code transferRefused}. The copies of an instance make each call once more. */
    public final Set<Refusal> refusals = new HashSet<>();
    /** The players of the calls of {@code join} in dungeons. */
    public final List<Player> joined = new ArrayList<>();

    final List<ScriptedTransfer> orders = new ArrayList<>();
    /** By the key of an instance, the users for which its game awaits the end of a transfer. */
    final Map<Long, List<Long>> awaited = new TreeMap<>();
    boolean isRandom;

    /** By the key of an instance, the last tick in which its game has acted at random. */
    private final Map<Long, Long> randomTicks = new TreeMap<>();

    /** A call of {@code transferRefused}. */
    public record Refusal(long userId, String code, long tick)
    {
    }

    /** A transfer that a script asks of the town of a user. */
    static final class ScriptedTransfer
    {
        final Plan plan;
        /** The tick in which the first copy of the town has asked, so that a standby repeats it; 0 before. */
        long tick;
        long townKey;

        ScriptedTransfer(final Plan plan)
        {
            this.plan = plan;
        }
    }

    /** Lets the town of the first user send some users into a new dungeon. */
    public void send(final List<Long> userIds, final boolean isBroken)
    {
        orders.add(new ScriptedTransfer(new Plan(userIds, false, isBroken, "")));
    }

    /** Lets the town of a user send its party into a new dungeon. */
    public void sendParty(final long userId)
    {
        orders.add(new ScriptedTransfer(new Plan(List.of(userId), true, false, "")));
    }

    /** True if a game may act at random. A copy must repeat such a tick, even if the faults have ended meanwhile. */
    boolean isRandomAt(final long key, final long tick)
    {
        if (isRandom)
        {
            randomTicks.merge(key, tick, Math::max);
        }
        return tick <= randomTicks.getOrDefault(key, -1L);
    }
}
