package io.muster.master.engine.index;

import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.slab.SlotArray;

/**
 * An index with at most one record for each value of an ascending number, such as an id. The value 0 means "none" and
 * is not indexed.
 * <p>
 * Most values are in an array. Those that remain after most of their neighbours were removed are in a hash table.
 */
public final class UniqueIndex implements Index, SlotHash.RecordKeys
{
    private final Slab slab;
    private final Field field;
    private final SlotHash hash = new SlotHash(this);
    private final SlotArray array = new SlotArray((value, slot) -> hash.add(Hash64.of(value), slot));
    private long searchValue;
    /** The result for {@link #searchValue}, since a command often needs the same record several times. */
    private int searchSlot = Slab.NONE;

    /** Creates an index over an empty slab. */
    public UniqueIndex(final Slab slab, final Field field)
    {
        this.slab = slab;
        this.field = field;
    }

    /** Returns the slot of the record with a value, or {@link Slab#NONE}. */
    public int find(final long value)
    {
        if (value != searchValue)
        {
            searchValue = value;
            final int slot = array.get(value);
            searchSlot = slot != Slab.NONE || value == 0 ? slot : hash.find(Hash64.of(value));
        }
        return searchSlot;
    }

    @Override
    public void link(final int slot)
    {
        final long value = slab.get(slot, field);
        forgetSearch();
        if (value != 0 && !array.put(value, slot))
        {
            hash.add(Hash64.of(value), slot);
        }
    }

    @Override
    public void unlink(final int slot)
    {
        final long value = slab.get(slot, field);
        forgetSearch();
        if (value != 0 && !array.remove(value))
        {
            hash.remove(Hash64.of(value), slot);
        }
    }

    @Override
    public void rebuild()
    {
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            array.count(slab.get(slot, field));
        }
        array.allocateCounted();
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            array.put(slab.get(slot, field), slot);
        }
        new SlotHashBuilder(hash, this, slab).fill();
        forgetSearch();
    }

    @Override
    public long bytes()
    {
        return array.bytes() + hash.bytes();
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

    @Override
    public boolean isIndexed(final int slot)
    {
        final long value = slab.get(slot, field);
        return value != 0 && array.get(value) == Slab.NONE;
    }

    private void forgetSearch()
    {
        searchValue = 0;
        searchSlot = Slab.NONE;
    }
}
