package io.muster.node.thread;

import java.util.concurrent.TimeUnit;

/**
 * The common schedule of idle processes. Most of the cost of a heartbeat is that of waking its sender and its receiver.
 * So a process sends all of them together, when a slot of {@link System#nanoTime} begins. The processes of a machine
 * share that clock, and so also receive them together.
 */
public final class IdleSlots
{
    /** The length of a slot, and so the longest sleep of a media driver. */
    public static final long SLOT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A selector sleeps for whole milliseconds, and must not return before the slot begins. */
    private static final long ROUNDING_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final long intervalNs;

    private long number;

    /** @param slots the number of slots between two results of true. */
    public IdleSlots(final int slots)
    {
        intervalNs = slots * SLOT_NS;
    }

    /** True at the first call in each interval. */
    public boolean hasBegun(final long nowNs)
    {
        final long previous = number;
        number = Math.floorDiv(nowNs, intervalNs);
        return number != previous;
    }

    static long untilNextNs(final long nowNs)
    {
        return SLOT_NS - Math.floorMod(nowNs, SLOT_NS) + ROUNDING_NS;
    }
}
