package io.muster.master.engine.slab;

import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * Units of equal size in memory outside the heap, so the garbage collector neither moves nor marks them.
 * <p>
 * Memory is allocated in chunks of 256 KiB, filled with zeros, and never freed. Growing adds a chunk and copies
 * nothing. Only the first chunk starts small and is copied as it grows, so that small directories take little memory. A
 * new chunk costs 64 page faults, each 2 to 10 us on a virtual machine. All of them delay the one command that needs
 * the chunk, which is why chunks are not larger.
 * <p>
 * Beyond the JVM's limit for direct memory {@link #ensure} throws {@link OutOfMemoryError}, which ends the process.
 * Directories therefore have limits of their own.
 */
public final class ChunkedMemory
{
    private static final int CHUNK_BYTES = 1 << 18;
    private static final int FIRST_BYTES = 1 << 10;
    private static final int WIDER = 2;
    private static final int CACHE_LINE_BYTES = 64;

    private final int unitBytes;
    private final int shift;
    private final int mask;
    private UnsafeBuffer[] chunks = new UnsafeBuffer[1];
    private long[] addresses = new long[1];
    private int length;
    private int capacity;

    /** Creates an empty memory for units of a size. If it is not a power of two, the end of each chunk is unused. */
    public ChunkedMemory(final int unitBytes)
    {
        this.unitBytes = unitBytes;
        shift = 31 - Integer.numberOfLeadingZeros(Math.max(1, CHUNK_BYTES / unitBytes));
        mask = (1 << shift) - 1;
    }

    /** Returns the number of units for which memory is allocated. */
    public int capacity()
    {
        return capacity;
    }

    /** Allocates memory for a unit and all units below it. */
    public void ensure(final int unit)
    {
        while (unit >= capacity)
        {
            if (capacity <= mask)
            {
                widenFirst();
            }
            else
            {
                addChunk();
            }
        }
    }

    /** Returns the buffer that contains a unit, at {@link #offset}. The buffer stays valid when more is allocated. */
    public UnsafeBuffer buffer(final int unit)
    {
        return chunks[unit >>> shift];
    }

    /** Returns the offset of a unit in its {@link #buffer}. */
    public int offset(final int unit)
    {
        return (unit & mask) * unitBytes;
    }

    /**
     * Returns the address of a unit, for access without a buffer's checks. It becomes invalid when more memory is
     * allocated.
     *
     * @throws IndexOutOfBoundsException for a unit without memory, so that no error can access other memory.
     */
    long address(final int unit)
    {
        if (unit >= capacity)
        {
            throw new IndexOutOfBoundsException("unit " + unit + " of " + capacity);
        }
        return addresses[unit >>> shift] + (long)(unit & mask) * unitBytes;
    }

    /** Returns the allocated bytes. */
    public long bytes()
    {
        return (long)capacity * unitBytes;
    }

    /** Enlarges the first chunk. Its buffer object stays the same, so callers can keep it. */
    private void widenFirst()
    {
        final int units = Math.min(mask + 1, Math.max(Math.max(1, FIRST_BYTES / unitBytes), capacity * WIDER));
        final UnsafeBuffer wider = allocate(units);
        if (length == 0)
        {
            chunks[0] = wider;
            length = 1;
        }
        else
        {
            wider.putBytes(0, chunks[0], 0, capacity * unitBytes);
            chunks[0].wrap(wider.byteBuffer());
        }
        capacity = units;
        addresses[0] = chunks[0].addressOffset();
    }

    private void addChunk()
    {
        final UnsafeBuffer added = allocate(mask + 1);
        if (length == chunks.length)
        {
            chunks = Arrays.copyOf(chunks, length * 2);
            addresses = Arrays.copyOf(addresses, length * 2);
        }
        addresses[length] = added.addressOffset();
        chunks[length++] = added;
        capacity += mask + 1;
    }

    private UnsafeBuffer allocate(final int units)
    {
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(units * unitBytes, CACHE_LINE_BYTES));
    }
}
