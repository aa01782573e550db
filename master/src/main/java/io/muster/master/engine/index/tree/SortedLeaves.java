package io.muster.master.engine.index.tree;

import io.muster.master.engine.slab.PagePool;
import org.agrona.BitUtil;
import org.agrona.UnsafeApi;

/**
 * The leaves of a sorted index, in pages outside the heap. Each has sorted entries: slot, value and id. The leaves form
 * a doubly linked list.
 */
final class SortedLeaves
{
    static final int NONE = PagePool.NONE;
    static final int ENTRIES_MAX = 63;

    private static final int SIZE_AT = 0;
    private static final int NEXT_AT = SIZE_AT + Integer.BYTES;
    private static final int PREVIOUS_AT = NEXT_AT + Integer.BYTES;
    private static final int SLOTS_AT = PREVIOUS_AT + Integer.BYTES;
    private static final int IDS_AT = SLOTS_AT + ENTRIES_MAX * Integer.BYTES;
    private static final int VALUES_AT = IDS_AT + ENTRIES_MAX * Long.BYTES;

    private final int valueBytes;
    private final PagePool pages;

    SortedLeaves(final boolean isNarrow)
    {
        valueBytes = isNarrow ? Integer.BYTES : Long.BYTES;
        pages = new PagePool(BitUtil.align(VALUES_AT + ENTRIES_MAX * valueBytes, BitUtil.CACHE_LINE_LENGTH));
    }

    /** Allocates an empty leaf that is not linked to others. */
    int allocate()
    {
        final int leaf = pages.allocate();
        putInt(leaf, NEXT_AT, NONE);
        putInt(leaf, PREVIOUS_AT, NONE);
        return leaf;
    }

    int size(final int leaf)
    {
        return getInt(leaf, SIZE_AT);
    }

    int next(final int leaf)
    {
        return getInt(leaf, NEXT_AT);
    }

    long value(final int leaf, final int at)
    {
        return valueIn(pages.address(leaf), at);
    }

    private long valueIn(final long page, final int at)
    {
        final long address = page + VALUES_AT + (long)at * valueBytes;
        return valueBytes == Integer.BYTES ? UnsafeApi.getInt(address) : UnsafeApi.getLong(address);
    }

    long id(final int leaf, final int at)
    {
        return UnsafeApi.getLong(pages.address(leaf) + IDS_AT + (long)at * Long.BYTES);
    }

    /** Returns the index at which a key is, or would be inserted: the number of lower entries. */
    int indexOf(final int leaf, final long value, final long id)
    {
        final long page = pages.address(leaf);
        int low = 0;
        int high = UnsafeApi.getInt(page + SIZE_AT);
        while (low < high)
        {
            final int middle = low + high >>> 1;
            final long other = valueIn(page, middle);
            if (other < value ||
                other == value && UnsafeApi.getLong(page + IDS_AT + (long)middle * Long.BYTES) < id)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }

    int slot(final int leaf, final int at)
    {
        return getInt(leaf, SLOTS_AT + at * Integer.BYTES);
    }

    void insert(final int leaf, final int at, final long value, final long id, final int slot)
    {
        final int size = size(leaf);
        if (size == ENTRIES_MAX)
        {
            throw new IllegalStateException("leaf " + leaf + " is full");
        }
        if (at < size)
        {
            move(leaf, at, leaf, at + 1, size - at);
        }
        final long page = pages.address(leaf);
        if (valueBytes == Integer.BYTES)
        {
            UnsafeApi.putInt(page + VALUES_AT + (long)at * Integer.BYTES, (int)value);
        }
        else
        {
            UnsafeApi.putLong(page + VALUES_AT + (long)at * Long.BYTES, value);
        }
        UnsafeApi.putLong(page + IDS_AT + (long)at * Long.BYTES, id);
        putInt(leaf, SLOTS_AT + at * Integer.BYTES, slot);
        putInt(leaf, SIZE_AT, size + 1);
    }

    void remove(final int leaf, final int at)
    {
        final int size = size(leaf) - 1;
        move(leaf, at + 1, leaf, at, size - at);
        putInt(leaf, SIZE_AT, size);
    }

    /** Moves the entries from an index on to a new leaf, which follows this one. */
    int split(final int leaf, final int at)
    {
        final int right = allocate();
        final int moved = size(leaf) - at;
        move(leaf, at, right, 0, moved);
        putInt(right, SIZE_AT, moved);
        putInt(leaf, SIZE_AT, at);
        insertAfter(leaf, right);
        return right;
    }

    /** Moves a number of entries from the end to the next leaf. */
    void moveToNext(final int leaf, final int length)
    {
        final int next = next(leaf);
        final int remaining = size(leaf) - length;
        move(next, 0, next, length, size(next));
        move(leaf, remaining, next, 0, length);
        putInt(next, SIZE_AT, size(next) + length);
        putInt(leaf, SIZE_AT, remaining);
    }

    /** Moves a number of entries from the start to the previous leaf. */
    void moveToPrevious(final int leaf, final int length)
    {
        final int previous = getInt(leaf, PREVIOUS_AT);
        final int remaining = size(leaf) - length;
        move(leaf, 0, previous, size(previous), length);
        move(leaf, length, leaf, 0, remaining);
        putInt(previous, SIZE_AT, size(previous) + length);
        putInt(leaf, SIZE_AT, remaining);
    }

    /** Takes all entries of the next leaf, and frees that leaf. */
    void mergeNext(final int leaf)
    {
        final int right = next(leaf);
        final int size = size(leaf);
        move(right, 0, leaf, size, size(right));
        putInt(leaf, SIZE_AT, size + size(right));
        free(right);
    }

    /** Unlinks a leaf and frees it. */
    void free(final int leaf)
    {
        final int next = next(leaf);
        final int previous = getInt(leaf, PREVIOUS_AT);
        if (previous != NONE)
        {
            putInt(previous, NEXT_AT, next);
        }
        if (next != NONE)
        {
            putInt(next, PREVIOUS_AT, previous);
        }
        pages.free(leaf);
    }

    void insertAfter(final int leaf, final int right)
    {
        final int next = next(leaf);
        putInt(right, NEXT_AT, next);
        putInt(right, PREVIOUS_AT, leaf);
        if (next != NONE)
        {
            putInt(next, PREVIOUS_AT, right);
        }
        putInt(leaf, NEXT_AT, right);
    }

    long bytes()
    {
        return pages.bytes();
    }

    private int getInt(final int leaf, final int at)
    {
        return UnsafeApi.getInt(pages.address(leaf) + at);
    }

    private void putInt(final int leaf, final int at, final int value)
    {
        UnsafeApi.putInt(pages.address(leaf) + at, value);
    }

    private void move(final int from, final int fromAt, final int to, final int toAt, final int length)
    {
        if (length > 0)
        {
            final long source = pages.address(from);
            final long target = pages.address(to);
            UnsafeApi.copyMemory(source + VALUES_AT + (long)fromAt * valueBytes,
                target + VALUES_AT + (long)toAt * valueBytes, (long)length * valueBytes);
            UnsafeApi.copyMemory(source + IDS_AT + (long)fromAt * Long.BYTES,
                target + IDS_AT + (long)toAt * Long.BYTES, (long)length * Long.BYTES);
            UnsafeApi.copyMemory(source + SLOTS_AT + (long)fromAt * Integer.BYTES,
                target + SLOTS_AT + (long)toAt * Integer.BYTES, (long)length * Integer.BYTES);
        }
    }
}
