package io.muster.game.output;

import org.agrona.DirectBuffer;

/**
 * The newest value of each state key that one player was sent, acknowledged or not. A client that has restarted needs
 * them all again. A value that was broadcast is stored once for the instance, and here only its key is noted.
 */
public final class CurrentStates
{
    private static final long ALL_KEYS = -1;

    private final UnackedStates own;
    private final UnackedStates broadcasts;
    /**
     * One bit for each key whose newest value was broadcast. The keys above 63 have no bit of their own: their
     * broadcasts count if that of 63 does, unless the player has its own value.
     */
    private long broadcastKeys;

    /** @param broadcasts the newest broadcast of each key in the instance; never acknowledged. */
    public CurrentStates(final BufferPool pool, final UnackedStates broadcasts)
    {
        own = new UnackedStates(pool);
        this.broadcasts = broadcasts;
    }

    /** Stores a value that only this player was sent. */
    public void set(final int key, final long tick, final DirectBuffer state)
    {
        own.set(key, tick, state, 0, state.capacity());
        broadcastKeys &= key < UnackedStates.KEYS_MAX ? ~(1L << key) : ALL_KEYS;
    }

    /** Notes that the player was sent the newest broadcast of a key. */
    public void onBroadcast(final int key)
    {
        own.remove(key);
        broadcastKeys |= UnackedStates.bitOf(key);
    }

    /** Includes the broadcasts from before the player came. */
    public void addEarlierBroadcasts()
    {
        broadcastKeys = ALL_KEYS;
    }

    /** Keeps the present values, so that a player that has lost its seat does not see later broadcasts. */
    public void freeze()
    {
        broadcasts.copyTo(own, broadcastKeys, false);
        broadcastKeys = 0;
    }

    /**
     * Schedules each value to be sent again under a new number, unless the value is still unacknowledged.
     *
     * @param isSpectator true to send the broadcasts first, and then all own values in their order. A client of
     *                    25af58f2 drops a whole state that arrives after a later delta, or with it before the types.
     */
    public void copyTo(final UnackedStates unacked, final boolean isSpectator)
    {
        if (!isSpectator)
        {
            own.copyTo(unacked, ALL_KEYS, false);
        }
        broadcasts.copyTo(unacked, broadcastKeys, false);
        if (isSpectator)
        {
            own.copyTo(unacked, ALL_KEYS, true);
        }
    }

    /** Passes the values that only this player was sent to a visitor. */
    public void visitOwn(final PayloadVisitor visitor)
    {
        own.visit(visitor);
    }

    /** Returns one bit for each key whose newest value was broadcast. */
    public long broadcastKeys()
    {
        return broadcastKeys;
    }

    /** Removes the player's own values, and sets the keys of broadcasts to those of a copied seat. */
    public void restore(final long newBroadcastKeys)
    {
        own.reset();
        broadcastKeys = newBroadcastKeys;
    }

    /** Adds an own value of a copied seat. Unlike {@link #set} it keeps the bit of 63, which higher keys share. */
    public void restore(final int key, final long tick, final DirectBuffer state)
    {
        own.set(key, tick, state, 0, state.capacity());
    }

    /** Removes all values, for another player. */
    public void reset()
    {
        own.reset();
        broadcastKeys = 0;
    }
}
