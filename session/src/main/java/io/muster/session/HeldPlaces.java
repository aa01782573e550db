package io.muster.session;

import io.muster.codecs.UserEnteredDecoder;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Players;
import org.agrona.collections.Long2LongHashMap;

import java.util.concurrent.TimeUnit;

/**
 * Holds the places of seated players that lose their connection to a crowded node. More of them can drop at once than
 * {@code session.keyConnections} reserves, and waiting newcomers would then cost them their seats. A node with room
 * holds nothing, so that players who come and go cannot fill it. Owned by the session agent's thread.
 */
final class HeldPlaces implements Feature
{
    private static final long SWEEP_NS = TimeUnit.SECONDS.toNanos(1);

    /** By the id of an account, which may return from another device, or by the negated id of a visitor's user. */
    private final Long2LongHashMap deadlinesNs = new Long2LongHashMap(Long.MIN_VALUE);
    private final CycleClock clock;
    private final Players players;
    private final int places;
    private final int crowdedFrom;
    private final long holdNs;
    private long sweptNs;

    HeldPlaces(final SessionSettings settings, final CycleClock clock, final Players players)
    {
        this.clock = clock;
        this.players = players;
        places = settings.gateway.connectionsMax;
        crowdedFrom = settings.gateway.limits.guestsMax * 9 / 10;
        holdNs = settings.placeHoldNs;
        sweptNs = clock.nanoTime();
    }

    /** The connection of a user ends. The master keeps the user, unless the player has logged out. */
    void onDetaching(final Player player)
    {
        if (holdNs > 0 && player.seat.isTaken() && player.state() != PlayerState.LOGGING_OUT &&
            taken() >= crowdedFrom && deadlinesNs.size() < places)
        {
            deadlinesNs.put(keyOf(player), clock.nanoTime() + holdNs);
        }
    }

    /** Returns false if each free place is held for somebody else. A visitor has the account 0. */
    boolean hasPlaceFor(final long accountId)
    {
        return taken() < places || deadlinesNs.containsKey(accountId);
    }

    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        deadlinesNs.remove(keyOf(player));
    }

    @Override
    public void sweep(final long nowNs)
    {
        if (deadlinesNs.isEmpty() || nowNs - sweptNs < SWEEP_NS)
        {
            return;
        }
        sweptNs = nowNs;
        final Long2LongHashMap.ValueIterator deadlines = deadlinesNs.values().iterator();
        while (deadlines.hasNext())
        {
            if (nowNs - deadlines.nextValue() >= 0)
            {
                deadlines.remove();
            }
        }
    }

    private int taken()
    {
        return players.usersAndLogins() + deadlinesNs.size();
    }

    private static long keyOf(final Player player)
    {
        return player.accountId != 0 ? player.accountId : -player.userId();
    }
}
