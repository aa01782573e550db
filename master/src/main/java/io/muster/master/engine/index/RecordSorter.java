package io.muster.master.engine.index;

import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;

import java.util.Arrays;

/**
 * Sorts all records for a sorted index, after a restore. It temporarily takes 24 bytes of heap a record.
 * <p>
 * It is a stable radix sort by id and then by value, starting at the lowest byte. A byte that is equal in all keys is
 * skipped.
 */
final class RecordSorter
{
    private static final int DIGITS = 256;

    private final SortedIndex index;
    private final Slab slab;
    private final Field idField;
    private final int[] starts = new int[DIGITS];
    private long[] keys;
    private int[] slots;
    private long[] otherKeys;
    private int[] otherSlots;

    /** Sorts the records of a slab that belong into the index. */
    RecordSorter(final SortedIndex index, final Slab slab, final Field idField)
    {
        this.index = index;
        this.slab = slab;
        this.idField = idField;
        final int length = count();
        keys = new long[length];
        slots = new int[length];
        otherKeys = new long[length];
        otherSlots = new int[length];
        fillSlots();
        fillIds(keys);
        sort();
        fillValues();
        sort();
        fillIds(otherKeys);
    }

    long[] values()
    {
        return keys;
    }

    long[] ids()
    {
        return otherKeys;
    }

    int[] slots()
    {
        return slots;
    }

    private int count()
    {
        int count = 0;
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            count += index.isExcluded(slot) ? 0 : 1;
        }
        return count;
    }

    private void fillSlots()
    {
        int at = 0;
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            if (!index.isExcluded(slot))
            {
                slots[at++] = slot;
            }
        }
    }

    /** Reads the ids in a separate loop, as the values, so that the processor loads many records in parallel. */
    private void fillIds(final long[] ids)
    {
        for (int i = 0; i < slots.length; i++)
        {
            ids[i] = slab.get(slots[i], idField);
        }
    }

    private void fillValues()
    {
        for (int i = 0; i < slots.length; i++)
        {
            keys[i] = index.valueOf(slots[i]);
        }
    }

    private void sort()
    {
        for (int shift = 0; shift < Long.SIZE && !isSorted(); shift += Byte.SIZE)
        {
            sortBy(shift);
        }
    }

    private boolean isSorted()
    {
        for (int i = 1; i < keys.length; i++)
        {
            if (keys[i - 1] > keys[i])
            {
                return false;
            }
        }
        return true;
    }

    private void sortBy(final int shift)
    {
        if (count(shift))
        {
            for (int i = 0; i < keys.length; i++)
            {
                final int to = starts[digit(keys[i], shift)]++;
                otherKeys[to] = keys[i];
                otherSlots[to] = slots[i];
            }
            final long[] sortedKeys = otherKeys;
            otherKeys = keys;
            keys = sortedKeys;
            final int[] sortedSlots = otherSlots;
            otherSlots = slots;
            slots = sortedSlots;
        }
    }

    /** Computes where the keys with each digit go. @return false if all keys have the same digit. */
    private boolean count(final int shift)
    {
        Arrays.fill(starts, 0);
        for (final long key : keys)
        {
            starts[digit(key, shift)]++;
        }
        int start = 0;
        for (int digit = 0; digit < DIGITS; digit++)
        {
            final int count = starts[digit];
            if (count == keys.length)
            {
                return false;
            }
            starts[digit] = start;
            start += count;
        }
        return true;
    }

    /** Returns a byte of a key, with the sign flipped so that negative keys come first. */
    private static int digit(final long key, final int shift)
    {
        return (int)((key ^ Long.MIN_VALUE) >>> shift) & DIGITS - 1;
    }
}
