package io.muster.master.engine.slab;

import org.agrona.UnsafeApi;

import java.util.Arrays;

/**
 * A map from ascending numbers, such as ids, to slots. It is an array in pages, so a lookup is one load.
 * <p>
 * The array has blocks of 1,024 numbers. The newest block is always stored here, every other one while it has at least
 * 128 entries. An entry thus takes 4 to 32 bytes, however many numbers were removed. The entries of a block that
 * becomes sparse are moved to {@link Overflow}. Such a block never returns, because numbers are not reused. Growing
 * adds a page and copies nothing.
 */
public final class SlotArray
{
    private static final int BLOCK_BITS = 10;
    private static final int BLOCK_LENGTH = 1 << BLOCK_BITS;
    private static final int BLOCK_MASK = BLOCK_LENGTH - 1;
    private static final int BLOCK_COUNT_MIN = BLOCK_LENGTH / 8;
    /** The page table covers numbers below 2^32. Higher ones are stored elsewhere. */
    private static final int ROOT_LENGTH = 1 << 12;
    private static final long BLOCKS = (long)ROOT_LENGTH << BLOCK_BITS;

    private final Overflow elsewhere;
    private final PagePool pages = new PagePool(BLOCK_LENGTH * Integer.BYTES);
    /** Pages of 1,024 block entries each, plus 1; 0 for none. Blocks use pages of the same pool. */
    private final int[] root = new int[ROOT_LENGTH];
    /** The number of entries of each block, by its page. */
    private short[] counts = new short[1];
    private long newest = -1;

    /** Creates an empty map. */
    public SlotArray(final Overflow elsewhere)
    {
        this.elsewhere = elsewhere;
    }

    /** Returns the slot of a number, or {@link Slab#NONE} if it is not stored here. */
    public int get(final long number)
    {
        final int entry = entry(number >>> BLOCK_BITS);
        return entry <= 0 ? Slab.NONE : UnsafeApi.getInt(addressOf(entry, number)) - 1;
    }

    /**
     * Adds a number that is neither here nor elsewhere.
     *
     * @return false if it must be stored elsewhere, as 0 always is.
     */
    public boolean put(final long number, final int slot)
    {
        if (number == 0)
        {
            return false;
        }
        final long block = number >>> BLOCK_BITS;
        if (block > newest && block < BLOCKS)
        {
            begin(block);
        }
        final int entry = entry(block);
        if (entry <= 0)
        {
            return false;
        }
        UnsafeApi.putInt(addressOf(entry, number), slot + 1);
        counts[entry - 1]++;
        return true;
    }

    /** Removes a number. @return false if it is not stored here. */
    public boolean remove(final long number)
    {
        if (get(number) == Slab.NONE)
        {
            return false;
        }
        final long block = number >>> BLOCK_BITS;
        final int entry = entry(block);
        UnsafeApi.putInt(addressOf(entry, number), 0);
        counts[entry - 1]--;
        if (block != newest)
        {
            endIfSparse(block);
        }
        return true;
    }

    /** Counts a number before a bulk load into an empty map. After the last one call {@link #allocateCounted}. */
    public void count(final long number)
    {
        final long block = number >>> BLOCK_BITS;
        if (block >= 0 && block < BLOCKS)
        {
            newest = Math.max(newest, block);
            entry(block, entry(block) - 1);
        }
    }

    /** Allocates the blocks that have enough numbers. Then the numbers can be added. */
    public void allocateCounted()
    {
        for (long block = 0; block <= newest; block++)
        {
            if (root[(int)(block >>> BLOCK_BITS)] == 0)
            {
                block |= BLOCK_MASK;
            }
            else
            {
                final boolean isHere = block == newest || entry(block) <= -BLOCK_COUNT_MIN;
                entry(block, isHere ? allocate() : 0);
            }
        }
    }

    /** Returns the size in bytes. */
    public long bytes()
    {
        return pages.bytes() + ROOT_LENGTH * Integer.BYTES + (long)counts.length * Short.BYTES;
    }

    private void begin(final long block)
    {
        final long before = newest;
        newest = block;
        entry(block, allocate());
        if (before >= 0)
        {
            endIfSparse(before);
        }
    }

    private void endIfSparse(final long block)
    {
        final int entry = entry(block);
        if (entry > 0 && counts[entry - 1] < BLOCK_COUNT_MIN)
        {
            entry(block, 0);
            for (int i = 0; i < BLOCK_LENGTH; i++)
            {
                final int slot = UnsafeApi.getInt(addressOf(entry, i)) - 1;
                if (slot != Slab.NONE)
                {
                    elsewhere.add(block << BLOCK_BITS | i, slot);
                }
            }
            pages.free(entry - 1);
        }
    }

    /** Returns the block's page plus 1, or 0 for none. During a bulk load it is the count of the block, negated. */
    private int entry(final long block)
    {
        if (block >= BLOCKS || block < 0)
        {
            return 0;
        }
        final int list = root[(int)(block >>> BLOCK_BITS)];
        return list == 0 ? 0 : UnsafeApi.getInt(addressOf(list, block));
    }

    private void entry(final long block, final int entry)
    {
        final int list = (int)(block >>> BLOCK_BITS);
        if (root[list] == 0)
        {
            root[list] = allocate();
        }
        UnsafeApi.putInt(addressOf(root[list], block), entry);
    }

    private long addressOf(final int page, final long number)
    {
        return pages.address(page - 1) + (number & BLOCK_MASK) * Integer.BYTES;
    }

    private int allocate()
    {
        final int page = pages.allocate();
        if (page >= counts.length)
        {
            counts = Arrays.copyOf(counts, counts.length * 2);
        }
        counts[page] = 0;
        return page + 1;
    }

    /** The map for numbers that are not stored in the array. */
    @FunctionalInterface
    public interface Overflow
    {
        /** Adds a number that the array has removed. */
        void add(long number, int slot);
    }
}
