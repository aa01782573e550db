package io.muster.master.engine.index;

import io.muster.master.engine.index.tree.SortedTree;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;

/**
 * An index of all records sorted by a number, and by id where the number is equal.
 * <p>
 * A record often changes several times in a row, as an instance does while its seats fill. Up to 64 changed records
 * therefore stay outside the tree, each until another one needs its place or the index is read. No result depends on
 * which ones do.
 */
public final class SortedIndex implements Index
{
    private static final int PLACE_MASK = Long.SIZE - 1;

    private final Slab slab;
    private final Field field;
    private final Field idField;
    /** Bits to flip in a field before comparing: 0 except for pairs. */
    private final long sign;
    private final boolean excludesZeros;
    private final SortedTree tree;
    /** The slots that are not in the tree yet, each at the place of its lowest bits. */
    private final int[] pending = new int[Long.SIZE];
    /** A bit for each place that has such a slot. */
    private long pendingPlaces;

    /**
     * Creates an index over an empty slab.
     *
     * @param field   to sort by.
     * @param idField unique number that sorts records with equal values.
     */
    public SortedIndex(final Slab slab, final Field field, final Field idField)
    {
        this(slab, field, idField, 0, false);
    }

    /** @param excludesZeros true: records whose field is 0 are excluded. */
    public SortedIndex(
        final Slab slab, final Field field, final Field idField, final long sign, final boolean excludesZeros)
    {
        this.slab = slab;
        this.field = field;
        this.idField = idField;
        this.sign = sign;
        this.excludesZeros = excludesZeros;
        tree = new SortedTree(field.bytes() <= Integer.BYTES);
    }

    /** Creates an index over the word that begins with a field: sorted by its upper half, then by its lower half. */
    public static SortedIndex ofPairs(final Slab slab, final Field lower, final Field idField)
    {
        final Field word = new Field(lower.name(), lower.offset(), Long.BYTES);
        return new SortedIndex(slab, word, idField, PackedPair.SIGN, false);
    }

    /** True if the index contains all records with numbers in a range. */
    public boolean covers(final long low, final long high)
    {
        return !excludesZeros || low > 0 || high < 0;
    }

    boolean isExcluded(final int slot)
    {
        return excludesZeros && slab.get(slot, field) == 0;
    }

    /** Returns the tree with all records, for reading. It is complete until a record changes. */
    public SortedTree tree()
    {
        for (; pendingPlaces != 0; pendingPlaces &= pendingPlaces - 1)
        {
            addToTree(pending[Long.numberOfTrailingZeros(pendingPlaces)]);
        }
        return tree;
    }

    /** Returns the number by which a record is sorted. */
    public long valueOf(final int slot)
    {
        return slab.get(slot, field) ^ sign;
    }

    @Override
    public void link(final int slot)
    {
        if (isExcluded(slot))
        {
            return;
        }
        final int place = slot & PLACE_MASK;
        if (isTaken(place))
        {
            addToTree(pending[place]);
        }
        pending[place] = slot;
        pendingPlaces |= 1L << place;
    }

    @Override
    public void unlink(final int slot)
    {
        final int place = slot & PLACE_MASK;
        if (isTaken(place) && pending[place] == slot)
        {
            pendingPlaces &= ~(1L << place);
        }
        else if (!isExcluded(slot))
        {
            tree.remove(valueOf(slot), slab.get(slot, idField), slot);
        }
    }

    /** Sorts all records and builds the tree bottom-up. */
    @Override
    public void rebuild()
    {
        final RecordSorter sorted = new RecordSorter(this, slab, idField);
        tree.build(sorted.values(), sorted.ids(), sorted.slots());
    }

    @Override
    public long bytes()
    {
        return tree.bytes();
    }

    private boolean isTaken(final int place)
    {
        return (pendingPlaces & 1L << place) != 0;
    }

    private void addToTree(final int slot)
    {
        tree.add(valueOf(slot), slab.get(slot, idField), slot);
    }
}
