package io.muster.session.player;

import io.muster.session.ring.ConnectionIds;
import io.muster.session.ring.SweepCursor;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.BitSet;
import java.util.function.Consumer;

/**
 * All connected players, indexed by connection and by user. Owned by the session agent's thread. Allocates only for a
 * slot that was never used before.
 */
public final class Players
{
    private final int slotsPerLoop;
    private final Player[] slots;
    private final BitSet live;
    private final SweepCursor cursor;
    private final Long2ObjectHashMap<Player> byUser;
    private final PendingRequests requests = new PendingRequests();
    private int loggingIn;

    /** @param slotsPerLoop maximum number of connections of one event loop. */
    public Players(final int loops, final int slotsPerLoop)
    {
        this.slotsPerLoop = slotsPerLoop;
        slots = new Player[loops * slotsPerLoop];
        live = new BitSet(slots.length);
        cursor = new SweepCursor(live);
        byUser = new Long2ObjectHashMap<>(2 * slotsPerLoop, 0.55f);
    }

    /** Returns the number of slots, which is the maximum number of connections. */
    public int slots()
    {
        return slots.length;
    }

    /** Returns the pending requests of all players. */
    public PendingRequests requests()
    {
        return requests;
    }

    /** Adds a connection whose user is not known yet. */
    public Player open(final long connectionId, final long deadlineNs)
    {
        final int slot = slotOf(connectionId);
        check(!live.get(slot), "the slot is taken");

        live.set(slot);
        if (slots[slot] == null)
        {
            slots[slot] = new Player(this, slot);
        }
        return slots[slot].init(connectionId, deadlineNs);
    }

    /** Assigns a user to a connection. */
    public void assignUser(final Player player, final long userId)
    {
        check(player.userId == 0, "the player already has a user");
        check(!byUser.containsKey(userId), "the user already has a connection");

        player.userId = userId;
        byUser.put(userId, player);
    }

    /** Removes the user from a connection. */
    public void removeUser(final Player player)
    {
        if (player.userId != 0)
        {
            byUser.remove(player.userId);
            player.userId = 0;
        }
    }

    /** Removes a closed connection. */
    public void close(final Player player)
    {
        check(live.get(player.slot), "the connection is already removed");

        live.clear(player.slot);
        loggingIn -= player.state() == PlayerState.LOGGING_IN ? 1 : 0;
        removeUser(player);
        requests.clear(player);
        player.connectionId = 0;
    }

    /** Returns null if the connection is closed. */
    public Player byConnection(final long connectionId)
    {
        final Player player = slots[slotOf(connectionId)];
        return player != null && player.connectionId == connectionId ? player : null;
    }

    /** Returns null if the user is not connected to this node. */
    public Player byUser(final long userId)
    {
        return byUser.get(userId);
    }

    /** True if a user of an account is connected to this node. This visits all players. */
    public boolean hasAccount(final long accountId)
    {
        for (int slot = live.nextSetBit(0); slot >= 0; slot = live.nextSetBit(slot + 1))
        {
            if (slots[slot].userId != 0 && slots[slot].accountId == accountId)
            {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of connected users. */
    public int users()
    {
        return byUser.size();
    }

    /** Returns the number of connections, with or without a user. */
    public int connections()
    {
        return live.cardinality();
    }

    /** Returns the number of connected users, and of logins without a reply of the master. */
    public int usersAndLogins()
    {
        return byUser.size() + loggingIn;
    }

    void onStateChange(final PlayerState previous, final PlayerState next)
    {
        loggingIn += (next == PlayerState.LOGGING_IN ? 1 : 0) - (previous == PlayerState.LOGGING_IN ? 1 : 0);
    }

    /** Visits all players in slot order; the visitor may close the player. */
    public void visitAll(final Consumer<Player> visitor)
    {
        for (int slot = live.nextSetBit(0); slot >= 0; slot = live.nextSetBit(slot + 1))
        {
            visitor.accept(slots[slot]);
        }
    }

    /** Returns the number of players that have a seat. */
    public int countSeated()
    {
        int seated = 0;
        for (int slot = live.nextSetBit(0); slot >= 0; slot = live.nextSetBit(slot + 1))
        {
            seated += slots[slot].seat.isTaken() ? 1 : 0;
        }
        return seated;
    }

    /** Visits all players once in a number of calls; the visitor may close the player. */
    public void sweep(final int stepsMax, final Consumer<Player> visitor)
    {
        cursor.begin(stepsMax);
        for (int slot = cursor.next(); slot >= 0; slot = cursor.next())
        {
            visitor.accept(slots[slot]);
        }
    }

    private int slotOf(final long connectionId)
    {
        return ConnectionIds.loopOf(connectionId) * slotsPerLoop + ConnectionIds.slotOf(connectionId);
    }

    private static void check(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new IllegalStateException(otherwise);
        }
    }
}
