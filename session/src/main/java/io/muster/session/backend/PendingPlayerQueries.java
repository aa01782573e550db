package io.muster.session.backend;

/**
 * The pending queries of players, with the connection and the player's own number of each. The id of a query contains
 * its slot, so no search is needed. Owned by the session agent's thread; allocates nothing.
 */
public final class PendingPlayerQueries
{
    private static final int SLOT_BITS = 17;

    private final long[] ids;
    private final long[] connectionIds;
    private final long[] playerQueryIds;
    private final int[] freeSlots;
    private int free;
    private long serial;

    public PendingPlayerQueries(final int queriesMax)
    {
        ids = new long[queriesMax];
        connectionIds = new long[queriesMax];
        playerQueryIds = new long[queriesMax];
        freeSlots = new int[queriesMax];
        for (int slot = 0; slot < queriesMax; slot++)
        {
            freeSlots[free++] = slot;
        }
    }

    /** Adds a query and returns its id, which is never used twice; 0 if too many are pending. */
    public long add(final long connectionId, final long playerQueryId)
    {
        if (free == 0)
        {
            return 0;
        }
        final int slot = freeSlots[--free];
        ids[slot] = ++serial << SLOT_BITS | slot;
        connectionIds[slot] = connectionId;
        playerQueryIds[slot] = playerQueryId;
        return ids[slot];
    }

    public boolean contains(final long queryId)
    {
        final int slot = slotOf(queryId);
        return queryId > 0 && slot < ids.length && ids[slot] == queryId;
    }

    public long connectionId(final long queryId)
    {
        return connectionIds[slotOf(queryId)];
    }

    public long playerQueryId(final long queryId)
    {
        return playerQueryIds[slotOf(queryId)];
    }

    /** Removes a pending query, after its result or a timeout. */
    public void remove(final long queryId)
    {
        final int slot = slotOf(queryId);
        ids[slot] = 0;
        freeSlots[free++] = slot;
    }

    private static int slotOf(final long queryId)
    {
        return (int)queryId & (1 << SLOT_BITS) - 1;
    }
}
