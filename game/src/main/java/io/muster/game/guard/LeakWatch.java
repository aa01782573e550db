package io.muster.game.guard;

import java.util.function.BooleanSupplier;

/**
 * Finds out if one game fills the heap over many ticks. Its standby would fill a second heap at the same time.
 * <p>
 * A game cannot hold more than it has allocated. So its objects are counted only when the heap is full, and the game
 * has allocated enough to have reached its limit since the last count.
 */
public final class LeakWatch
{
    private static final String REASON = "the game holds more than an eighth of the heap, which is full";

    private final long heapBytes;
    private final BooleanSupplier isHeapFull;

    /** The bytes that the game may allocate until the next check. */
    private long creditBytes;

    public LeakWatch()
    {
        this(HeapRoom.HEAP_BYTES, HeapRoom::isFull);
    }

    LeakWatch(final long heapBytes, final BooleanSupplier isHeapFull)
    {
        this.heapBytes = heapBytes;
        this.isHeapFull = isHeapFull;
        creditBytes = heapBytes / 16;
    }

    /** Counts the bytes that a tick has allocated. Returns the error with which the game must end, or null. */
    public StepStopped afterTick(final Object game, final long allocatedBytes)
    {
        creditBytes -= allocatedBytes;
        if (creditBytes > 0)
        {
            return null;
        }

        final long roomBytes =
            isHeapFull.getAsBoolean() ? heapBytes / 8 - Reachable.bytesOf(game, heapBytes / 8) : heapBytes / 64;
        creditBytes = roomBytes > 0 ? Math.max(roomBytes, heapBytes / 64) : heapBytes / 16;
        if (roomBytes > 0)
        {
            return null;
        }

        System.gc();
        return isHeapFull.getAsBoolean() ? new StepStopped(REASON) : null;
    }

    /** Returns the error of a live run again if this class has raised it; otherwise null. A replay has another heap. */
    public static StepStopped repeat(final String exception)
    {
        return exception.startsWith(StepStopped.class.getName() + ": " + REASON) ? new StepStopped(REASON) : null;
    }
}
