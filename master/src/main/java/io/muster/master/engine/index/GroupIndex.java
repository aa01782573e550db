package io.muster.master.engine.index;

import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;

/**
 * An index that groups the records with the same number, in the order in which they were added. The value 0 means
 * "none" and is not indexed.
 * <p>
 * A group is a doubly linked list in the records themselves. The first member's link to the previous one contains the
 * complement of the last member's slot. The last member's link to the next one contains the complement of the group's
 * size. Both are negative and therefore differ from slots. Besides the links a group needs only one hash entry, and a
 * snapshot of the slab contains all groups with their order.
 */
public final class GroupIndex implements Index, SlotHash.RecordKeys
{
    private final Slab slab;
    private final Field field;
    private final int nextAt;
    private final int previousAt;
    private final SlotHash firsts = new SlotHash(this);
    /** The value that was looked up last, and its first member: a change of a group needs it several times. */
    private long searchValue;
    private int searchFirst = Slab.NONE;

    /**
     * Creates an index over an empty slab.
     *
     * @param link the first of the two links in each record that this index uses; even.
     */
    public GroupIndex(final Slab slab, final Field field, final int link)
    {
        this.slab = slab;
        this.field = field;
        nextAt = slab.linkOffset(link);
        previousAt = slab.linkOffset(link + 1);
    }

    /** Returns the first member of a group, or {@link Slab#NONE}. */
    public int first(final long value)
    {
        if (value != searchValue)
        {
            searchValue = value;
            searchFirst = firsts.find(Hash64.of(value));
        }
        return searchFirst;
    }

    /** Returns the next member of the same group, or {@link Slab#NONE}. */
    public int next(final int slot)
    {
        return Math.max(slab.getInt(slot, nextAt), Slab.NONE);
    }

    /** Returns the number of members of a group. */
    public int count(final long value)
    {
        final int first = first(value);
        return first == Slab.NONE ? 0 : countOf(lastOf(first));
    }

    @Override
    public void link(final int slot)
    {
        final long value = slab.get(slot, field);
        if (value == 0)
        {
            return;
        }

        final int first = first(value);
        if (first == Slab.NONE)
        {
            firsts.add(Hash64.of(value), slot);
            searchFirst = slot;
            links(slot, ~1, ~slot);
        }
        else
        {
            final int last = lastOf(first);
            links(slot, ~(countOf(last) + 1), last);
            slab.putInt(last, nextAt, slot);
            slab.putInt(first, previousAt, ~slot);
        }
    }

    @Override
    public void unlink(final int slot)
    {
        final long value = slab.get(slot, field);
        if (value == 0)
        {
            return;
        }

        final int first = first(value);
        final int last = lastOf(first);
        final int count = countOf(last);
        if (count == 1)
        {
            firsts.remove(Hash64.of(value), slot);
            searchFirst = Slab.NONE;
        }
        else
        {
            unlinkFromGroup(slot, first, last, count);
        }
        links(slot, 0, 0);
    }

    /** Sets both links at once. They are in one word, so this costs one change of the digest. */
    private void links(final int slot, final int next, final int previous)
    {
        slab.putLong(slot, nextAt, (long)previous << Integer.SIZE | next & 0xFFFF_FFFFL);
    }

    /** Builds the hash of the first members. The links were loaded with the records. */
    @Override
    public void rebuild()
    {
        new SlotHashBuilder(firsts, this, slab).fill();
        searchValue = 0;
        searchFirst = Slab.NONE;
    }

    @Override
    public long bytes()
    {
        return firsts.bytes();
    }

    @Override
    public long hashOf(final int slot)
    {
        return Hash64.of(slab.get(slot, field));
    }

    @Override
    public boolean matches(final int slot)
    {
        return slab.get(slot, field) == searchValue;
    }

    /** True for the first members of groups. */
    @Override
    public boolean isIndexed(final int slot)
    {
        return slab.getInt(slot, previousAt) < 0;
    }

    private void unlinkFromGroup(final int slot, final int first, final int last, final int count)
    {
        final int next = slab.getInt(slot, nextAt);
        final int previous = slab.getInt(slot, previousAt);
        if (slot == first)
        {
            firsts.replace(hashOf(slot), slot, next);
            searchFirst = next;
            slab.putInt(next, previousAt, ~last);
            slab.putInt(last, nextAt, ~(count - 1));
        }
        else if (slot == last)
        {
            slab.putInt(previous, nextAt, ~(count - 1));
            slab.putInt(first, previousAt, ~previous);
        }
        else
        {
            slab.putInt(previous, nextAt, next);
            slab.putInt(next, previousAt, previous);
            slab.putInt(last, nextAt, ~(count - 1));
        }
    }

    private int lastOf(final int first)
    {
        return ~slab.getInt(first, previousAt);
    }

    private int countOf(final int last)
    {
        return ~slab.getInt(last, nextAt);
    }
}
