package io.muster.game.guard;

import io.muster.game.runner.LastingHeap;

/**
 * Decides if the heap has room for a step. Thread-safe.
 * <p>
 * A full heap fails whichever thread allocates next, and that may be a thread of the node. So a step must fail earlier.
 * A step that takes an eighth of the heap may fill three quarters. A smaller step may fill seven eighths, so it still
 * works beside a large step, and many smaller steps at once still leave room for the node.
 */
final class HeapRoom
{
    static final long HEAP_BYTES = LastingHeap.BYTES;
    /** A step or an array below this size is never refused. */
    static final long LARGE_BYTES = HEAP_BYTES / 64;

    /** The arrays that threads are about to allocate. */
    private static long reservedBytes;

    private HeapRoom()
    {
    }

    /** Returns false if an array does not fit. Otherwise the caller must {@link #release} the bytes. */
    static synchronized boolean reserve(final long bytes)
    {
        final long othersMax = usedMax(bytes) - bytes;
        final boolean fits = othersMax > reservedBytes && !holdsMoreThan(othersMax - reservedBytes);
        reservedBytes += fits ? bytes : 0;
        return fits;
    }

    static synchronized void release(final long bytes)
    {
        reservedBytes -= bytes;
    }

    /** True if a step that has allocated so much must stop. Steps that ask together may share a collection. */
    static synchronized boolean isFilledBy(final long stepBytes)
    {
        return holdsMoreThan(usedMax(stepBytes));
    }

    /** True if three quarters of the heap are in use, garbage included. */
    static boolean isFull()
    {
        return usedBytes() > usedMax(HEAP_BYTES);
    }

    private static long usedMax(final long stepBytes)
    {
        return HEAP_BYTES / 8 * (stepBytes >= HEAP_BYTES / 8 ? 6 : 7);
    }

    /** Much garbage is no fault, so a collection decides. */
    private static boolean holdsMoreThan(final long bytes)
    {
        if (usedBytes() <= bytes)
        {
            return false;
        }
        System.gc();
        return usedBytes() > bytes;
    }

    private static long usedBytes()
    {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
