package io.muster.session.ring;

/**
 * Encodes the id of a connection: a serial number that is never reused, the event loop, and the slot in that loop.
 * Unique in a process, and therefore in an incarnation of the node.
 */
public final class ConnectionIds
{
    /** Maximum number of event loops in a gateway. */
    public static final int LOOPS_MAX = 16;

    /** Maximum number of connections in a gateway. */
    public static final int CONNECTIONS_MAX = 1_000_000;

    private static final int SLOT_BITS = 20;
    private static final int LOOP_BITS = 4;
    private static final int SERIAL_SHIFT = SLOT_BITS + LOOP_BITS;

    private ConnectionIds()
    {
    }

    /** @param serial starts at 1 and rises within a loop. */
    public static long of(final long serial, final int loop, final int slot)
    {
        return serial << SERIAL_SHIFT | (long)loop << SLOT_BITS | slot;
    }

    /** Returns the index of the event loop. */
    public static int loopOf(final long connectionId)
    {
        return (int)(connectionId >>> SLOT_BITS) & (1 << LOOP_BITS) - 1;
    }

    /** Returns the slot in the event loop. */
    public static int slotOf(final long connectionId)
    {
        return (int)connectionId & (1 << SLOT_BITS) - 1;
    }
}
