package io.muster.master.engine.index.tree;

import io.muster.master.engine.slab.Slab;

/** A cursor in a sorted index. It is reusable, and becomes invalid when the index changes. */
public final class SortedCursor
{
    private SortedLeaves leaves;
    private int leaf = SortedLeaves.NONE;
    private int size;
    private int at;

    /** Moves to the first record whose value and id are not below the given ones. */
    public void seek(final SortedTree tree, final long value, final long id)
    {
        final int found = tree.leafFor(value, id);
        moveTo(tree.leaves(), found, tree.leaves().indexOf(found, value, id));
    }

    /** Moves to the record that has a number of records before it. */
    public void seekRank(final SortedTree tree, final int rank)
    {
        tree.seekRank(this, rank);
    }

    void moveTo(final SortedLeaves newLeaves, final int newLeaf, final int index)
    {
        leaves = newLeaves;
        leaf = newLeaf;
        size = leaves.size(leaf);
        at = index;
        skipToEntry();
    }

    /** Returns the slot of the current record, or {@link Slab#NONE} after the last one. */
    public int slot()
    {
        return leaf == SortedLeaves.NONE ? Slab.NONE : leaves.slot(leaf, at);
    }

    /** Returns the number by which the current record is sorted. */
    public long value()
    {
        return leaves.value(leaf, at);
    }

    /** Returns the id of the current record, without reading the record. */
    public long id()
    {
        return leaves.id(leaf, at);
    }

    /**
     * Reads records and moves behind them. For each it returns the slot, the number by which it is sorted, and the id.
     *
     * @param countMax maximum number of records; the arrays must be as long.
     * @param high     highest number to read.
     * @return the number of records, lower than the maximum only at the end of the range.
     */
    public int read(
        final int[] slots, final long[] values, final long[] ids, final int countMax, final long high)
    {
        int count = 0;
        while (leaf != SortedLeaves.NONE && count < countMax && leaves.value(leaf, at) <= high)
        {
            slots[count] = leaves.slot(leaf, at);
            values[count] = leaves.value(leaf, at);
            ids[count++] = leaves.id(leaf, at);
            advance();
        }
        return count;
    }

    /** Moves to the next record. */
    public void advance()
    {
        at++;
        skipToEntry();
    }

    private void skipToEntry()
    {
        while (at >= size && leaf != SortedLeaves.NONE)
        {
            leaf = leaves.next(leaf);
            size = leaf == SortedLeaves.NONE ? 0 : leaves.size(leaf);
            at = 0;
        }
    }
}
