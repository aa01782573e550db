package io.muster.session.ring;

import java.util.BitSet;

/**
 * Divides a periodic check of all connections into short steps, so that many connections do not delay the messages of
 * any. A table with few connections is checked in one step. Owned by the thread of the table; allocates nothing.
 */
public final class SweepCursor
{
    /** Connections that one step checks at least. */
    static final int STEP_MIN = 64;

    private final BitSet used;
    private int nextSlot;
    private int left;

    /** @param used the slots of the table that are in use. It may change at any time. */
    public SweepCursor(final BitSet used)
    {
        this.used = used;
    }

    /** Starts the next step. @param stepsMax number of steps in which every slot is checked once. */
    public void begin(final int stepsMax)
    {
        final int count = used.cardinality();
        left = Math.min(count, Math.max(STEP_MIN, (count + stepsMax - 1) / stepsMax));
    }

    /** Returns the next slot of this step, or -1 at its end. */
    public int next()
    {
        if (left == 0)
        {
            return -1;
        }
        left--;
        final int following = used.nextSetBit(nextSlot);
        final int slot = following < 0 ? used.nextSetBit(0) : following;
        nextSlot = slot + 1;
        return slot;
    }
}
