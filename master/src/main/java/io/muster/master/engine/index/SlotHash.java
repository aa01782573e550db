package io.muster.master.engine.index;

import io.muster.master.engine.slab.PagePool;
import io.muster.master.engine.slab.Slab;
import org.agrona.UnsafeApi;

import java.util.Arrays;

/**
 * A hash table of slots. The keys stay in the records.
 * <p>
 * It uses extendible hashing (Fagin and others, 1979): the first bits of a hash select one of many small tables, and a
 * full table is split in two. Growing therefore moves the entries of one small table, at any size. Only the list of
 * tables is copied when it doubles, 64 KiB at ten million slots. Each table uses open addressing with linear probing.
 * Removal shifts entries back, so there are no tombstones. An entry contains a slot and five bits of the hash, which
 * avoid 31 of 32 accesses to other records.
 * <p>
 * An attacker who creates keys with equal hashes can only slow down their lookup. If the hashes of a table share more
 * bits than chance explains, the table is not split but gets an overflow table.
 */
final class SlotHash
{
    private static final int TABLE_LENGTH = 1024;
    private static final int TABLE_MASK = TABLE_LENGTH - 1;
    private static final int TABLE_COUNT_MAX = TABLE_LENGTH * 13 / 16;
    private static final int TABLE_COUNT_GOOD = TABLE_LENGTH * 11 / 16;
    private static final int DEPTH_MAX = 22;
    /** Bits that the hashes of a table may share, beyond those that distinguish the existing tables. */
    private static final int DEPTH_SPARE = 4;
    private static final int SLOT_BITS = 27;
    private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;

    private final RecordKeys keys;
    private final PagePool pages = new PagePool(TABLE_LENGTH * Integer.BYTES);
    private final int[] splitSlots = new int[TABLE_COUNT_MAX];
    private final long[] splitHashes = new long[TABLE_COUNT_MAX];
    /** The page of the table for each hash prefix of "depth" bits. */
    private int[] tables = new int[1];
    /** The number of entries of each table, and the length of their common hash prefix, by page. */
    private short[] counts = new short[1];
    private byte[] depths = new byte[1];
    /** The page of each table's overflow table, or 0 for none: the first page is never an overflow table. */
    private int[] overflows = new int[1];
    private int depth;

    SlotHash(final RecordKeys keys)
    {
        this.keys = keys;
        tables[0] = newTable(0);
    }

    /** Returns the slot that {@link RecordKeys#matches}, or {@link Slab#NONE}. */
    int find(final long hash)
    {
        int table = table(hash);
        int slot = findIn(table, hash);
        while (slot == Slab.NONE && overflows[table] != 0)
        {
            table = overflows[table];
            slot = findIn(table, hash);
        }
        return slot;
    }

    /**
     * Returns the slot that is probably {@link RecordKeys#matches}, to be checked before {@link #find}; or
     * {@link Slab#NONE}.
     * <p>
     * It is the first of four entries with the right hash bits. A branch on these entries would be unpredictable, and
     * each misprediction stops the processor from reading ahead. All four are therefore read, and one is selected
     * without a branch.
     */
    int likely(final long hash)
    {
        final long entries = pages.address(table(hash));
        final int tag = tag(hash);
        final int home = home(hash);
        final int first = UnsafeApi.getInt(entries + (long)home * Integer.BYTES);
        final int second = UnsafeApi.getInt(entries + (long)(home + 1 & TABLE_MASK) * Integer.BYTES);
        final int third = UnsafeApi.getInt(entries + (long)(home + 2 & TABLE_MASK) * Integer.BYTES);
        final int fourth = UnsafeApi.getInt(entries + (long)(home + 3 & TABLE_MASK) * Integer.BYTES);
        return slotOf(pick(first, tag, pick(second, tag, pick(third, tag, fourth))));
    }

    /** Returns the entry if it has these hash bits, otherwise the other one. */
    private static int pick(final int entry, final int tag, final int other)
    {
        final int isIt = (entry >>> SLOT_BITS ^ tag) - 1 >> Integer.SIZE - 1;
        return entry & isIt | other & ~isIt;
    }

    /** Adds a slot that is not in the table. */
    void add(final long hash, final int slot)
    {
        int table = table(hash);
        while (counts[table] == TABLE_COUNT_MAX && overflows[table] == 0 && depths[table] < depthMax())
        {
            split(table, hash);
            table = table(hash);
        }
        addTo(tableWithRoom(table), hash, slot);
    }

    /** Removes a slot. */
    void remove(final long hash, final int slot)
    {
        final int table = tableWith(hash, slot);
        final int at = indexOf(table, hash, slot);
        counts[table]--;
        shiftBack(table, at);
    }

    /** Replaces a slot by another one whose record has the same key. */
    void replace(final long hash, final int slot, final int bySlot)
    {
        final int table = tableWith(hash, slot);
        entry(table, indexOf(table, hash, slot), entryOf(hash, bySlot));
    }

    /** Allocates tables for a number of slots, while the hash table is empty. */
    void reserve(final int count)
    {
        while ((long)TABLE_COUNT_GOOD << depth < count && depth < DEPTH_MAX)
        {
            depth++;
        }
        final int lowest = tables[0];
        tables = new int[1 << depth];
        depths[lowest] = (byte)depth;
        tables[0] = lowest;
        for (int i = 1; i < tables.length; i++)
        {
            tables[i] = newTable(depth);
        }
    }

    long bytes()
    {
        return pages.bytes() + (long)tables.length * Integer.BYTES + counts.length * 7L +
            TABLE_COUNT_MAX * (Integer.BYTES + Long.BYTES);
    }

    private int table(final long hash)
    {
        return tables[depth == 0 ? 0 : (int)(hash >>> Long.SIZE - depth)];
    }

    private int findIn(final int table, final long hash)
    {
        final long entries = pages.address(table);
        final int tag = tag(hash);
        int at = home(hash);
        int entry = UnsafeApi.getInt(entries + (long)at * Integer.BYTES);
        while (entry != 0)
        {
            if (entry >>> SLOT_BITS == tag && keys.matches(slotOf(entry)))
            {
                return slotOf(entry);
            }
            at = at + 1 & TABLE_MASK;
            entry = UnsafeApi.getInt(entries + (long)at * Integer.BYTES);
        }
        return Slab.NONE;
    }

    private int tableWith(final long hash, final int slot)
    {
        int table = table(hash);
        while (indexOf(table, hash, slot) == Slab.NONE)
        {
            table = overflows[table];
            if (table == 0)
            {
                throw new IllegalStateException("slot " + slot + " is not in the index");
            }
        }
        return table;
    }

    private int depthMax()
    {
        return Math.min(DEPTH_MAX, Integer.SIZE - Integer.numberOfLeadingZeros(pages.limit()) + DEPTH_SPARE);
    }

    /** Returns the first table with room in a chain of overflow tables. */
    private int tableWithRoom(final int first)
    {
        int table = first;
        while (counts[table] == TABLE_COUNT_MAX)
        {
            if (overflows[table] == 0)
            {
                final int added = newTable(depths[table]);
                overflows[table] = added;
            }
            table = overflows[table];
        }
        return table;
    }

    private int entry(final int table, final int at)
    {
        return UnsafeApi.getInt(pages.address(table) + (long)at * Integer.BYTES);
    }

    private void entry(final int table, final int at, final int entry)
    {
        UnsafeApi.putInt(pages.address(table) + (long)at * Integer.BYTES, entry);
    }

    private void addTo(final int table, final long hash, final int slot)
    {
        int at = home(hash);
        while (entry(table, at) != 0)
        {
            at = at + 1 & TABLE_MASK;
        }
        entry(table, at, entryOf(hash, slot));
        counts[table]++;
    }

    private int indexOf(final int table, final long hash, final int slot)
    {
        final int expected = entryOf(hash, slot);
        int at = home(hash);
        int entry = entry(table, at);
        while (entry != expected)
        {
            if (entry == 0)
            {
                return Slab.NONE;
            }
            at = at + 1 & TABLE_MASK;
            entry = entry(table, at);
        }
        return at;
    }

    /** Closes the gap after a removal, so that probes still find the entries behind it. */
    private void shiftBack(final int table, final int from)
    {
        int hole = from;
        int at = hole + 1 & TABLE_MASK;
        int entry = entry(table, at);
        while (entry != 0)
        {
            final int home = home(keys.hashOf(slotOf(entry)));
            if ((at - home & TABLE_MASK) >= (at - hole & TABLE_MASK))
            {
                entry(table, hole, entry);
                hole = at;
            }
            at = at + 1 & TABLE_MASK;
            entry = entry(table, at);
        }
        entry(table, hole, 0);
    }

    /** Moves the upper half of a full table's hashes to a new table. */
    private void split(final int full, final long hash)
    {
        final int fullDepth = depths[full];
        if (fullDepth == depth)
        {
            doubleTables();
        }

        takeOut(full);
        depths[full]++;
        final int high = newTable(fullDepth + 1);
        for (int i = 0; i < TABLE_COUNT_MAX; i++)
        {
            final boolean isHigh = (splitHashes[i] >>> Long.SIZE - 1 - fullDepth & 1) != 0;
            addTo(isHigh ? high : full, splitHashes[i], splitSlots[i]);
        }
        final int share = 1 << depth - fullDepth;
        final int first = (int)(hash >>> Long.SIZE - depth) & -share;
        Arrays.fill(tables, first + share / 2, first + share, high);
    }

    /** Removes all entries. The hashes are read in a separate loop, so the processor loads many records in parallel. */
    private void takeOut(final int full)
    {
        int length = 0;
        for (int at = 0; at < TABLE_LENGTH; at++)
        {
            final int entry = entry(full, at);
            if (entry != 0)
            {
                splitSlots[length++] = slotOf(entry);
            }
        }
        for (int i = 0; i < length; i++)
        {
            splitHashes[i] = keys.hashOf(splitSlots[i]);
        }
        pages.clear(full);
        counts[full] = 0;
    }

    private void doubleTables()
    {
        final int[] doubled = new int[tables.length * 2];
        for (int i = 0; i < doubled.length; i++)
        {
            doubled[i] = tables[i / 2];
        }
        tables = doubled;
        depth++;
    }

    private int newTable(final int tableDepth)
    {
        final int table = pages.allocate();
        if (table >= counts.length)
        {
            counts = Arrays.copyOf(counts, counts.length * 2);
            depths = Arrays.copyOf(depths, depths.length * 2);
            overflows = Arrays.copyOf(overflows, overflows.length * 2);
        }
        depths[table] = (byte)tableDepth;
        return table;
    }

    private static int home(final long hash)
    {
        return (int)hash & TABLE_MASK;
    }

    private static int tag(final long hash)
    {
        return (int)(hash >>> 10) & 31;
    }

    private static int entryOf(final long hash, final int slot)
    {
        return tag(hash) << SLOT_BITS | slot + 1;
    }

    private static int slotOf(final int entry)
    {
        return (entry & SLOT_MASK) - 1;
    }

    /** Access to the keys in the records. */
    interface RecordKeys
    {
        /** Returns the hash of the key of a record. */
        long hashOf(int slot);

        /** True if a record has the key of the current lookup. */
        boolean matches(int slot);

        /** True if a record belongs into the hash table, according to its fields. */
        boolean isIndexed(int slot);
    }
}
