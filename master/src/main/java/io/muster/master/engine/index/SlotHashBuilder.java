package io.muster.master.engine.index;

import io.muster.master.engine.slab.Slab;

/**
 * Adds all records of a slab to an empty hash table, after a restore.
 * <p>
 * The slots are first partitioned by the first bits of their hashes, so that the tables in use stay in the processor's
 * cache. That is many times faster than adding one after the other. It temporarily takes 12 bytes of heap a slot.
 */
final class SlotHashBuilder
{
    private static final int PARTS = 256;
    private static final int PART_SHIFT = Long.SIZE - 8;

    private final SlotHash hash;
    private final SlotHash.RecordKeys keys;
    private final Slab slab;
    private final int[] ends = new int[PARTS];

    SlotHashBuilder(final SlotHash hash, final SlotHash.RecordKeys keys, final Slab slab)
    {
        this.hash = hash;
        this.keys = keys;
        this.slab = slab;
    }

    /** Fills the hash table. */
    void fill()
    {
        final int length = count();
        hash.reserve(length);
        final long[] hashes = new long[length];
        final int[] slots = new int[length];
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            if (keys.isIndexed(slot))
            {
                final long code = keys.hashOf(slot);
                final int to = ends[(int)(code >>> PART_SHIFT)]++;
                hashes[to] = code;
                slots[to] = slot;
            }
        }
        for (int i = 0; i < length; i++)
        {
            hash.add(hashes[i], slots[i]);
        }
    }

    /** Computes the start of each partition, and returns the number of slots. */
    private int count()
    {
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            if (keys.isIndexed(slot))
            {
                ends[(int)(keys.hashOf(slot) >>> PART_SHIFT)]++;
            }
        }
        int start = 0;
        for (int part = 0; part < PARTS; part++)
        {
            final int count = ends[part];
            ends[part] = start;
            start += count;
        }
        return start;
    }
}
