package io.muster.game.output;

import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A pool of buffers of 1, 2, 4 ... KiB. It allocates only when no free buffer of a size is left. Free buffers that were
 * not needed between two calls of {@link #trim} are given back to the JVM; while memory is short, all larger ones are.
 */
public final class BufferPool
{
    /** Size of the smallest buffer, in bytes. */
    static final int SMALLEST = 1024;

    /** Free buffers of each size that a trim leaves, so that a small change of the load causes no allocation. */
    private static final int RESERVE_BYTES = 32 * 1024;

    private static final int SIZES = 15;

    private final List<ArrayDeque<UnsafeBuffer>> free = new ArrayList<>();
    /** The lowest number of free buffers of each size since the last trim. */
    private final int[] unneeded = new int[SIZES];
    private final BufferBudget budget;
    private int acquiredCount;

    public BufferPool(final BufferBudget budget)
    {
        this.budget = budget;
        for (int i = 0; i < SIZES; i++)
        {
            free.add(new ArrayDeque<>());
        }
    }

    /** Returns a buffer of at least the given size, up to 16 MiB. It contains data of its last use. */
    public UnsafeBuffer acquire(final int bytesMin)
    {
        final int bytes = Math.max(SMALLEST, BitUtil.findNextPositivePowerOfTwo(bytesMin));
        final int size = sizeOf(bytes);
        final UnsafeBuffer buffer = free.get(size).pollLast();
        acquiredCount++;
        if (buffer == null)
        {
            budget.add(bytes);
            return new UnsafeBuffer(new byte[bytes]);
        }
        unneeded[size] = Math.min(unneeded[size], free.get(size).size());
        return buffer;
    }

    public void release(final UnsafeBuffer buffer)
    {
        acquiredCount--;
        if (buffer.capacity() > SMALLEST && budget.isShort())
        {
            budget.add(-buffer.capacity());
        }
        else
        {
            free.get(sizeOf(buffer.capacity())).addLast(buffer);
        }
    }

    /** Frees the buffers that were not needed since the last call, except for a small reserve. */
    public void trim()
    {
        for (int size = 0; size < SIZES; size++)
        {
            final ArrayDeque<UnsafeBuffer> buffers = free.get(size);
            final int reserve = RESERVE_BYTES / SMALLEST >> size;
            for (int i = Math.min(unneeded[size], buffers.size()) - reserve; i > 0; i--)
            {
                budget.add(-buffers.pollFirst().capacity());
            }
            unneeded[size] = buffers.size();
        }
    }

    /** Returns the number of buffers in use: shows leaks. */
    public int acquiredCount()
    {
        return acquiredCount;
    }

    /** Returns the memory that all pools of the node share. */
    public BufferBudget budget()
    {
        return budget;
    }

    private static int sizeOf(final int bytes)
    {
        return Integer.numberOfTrailingZeros(bytes / SMALLEST);
    }
}
