package io.muster.master.engine.index;

import io.muster.master.engine.index.tree.SortedTree;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;

import java.util.Arrays;

/**
 * An index that divides the records into rankings by a small number, and sorts each ranking by a key of two words. The
 * trees of all rankings share their pages, so the memory of an emptied ranking serves the others.
 */
public final class RankIndex implements Index
{
    private final SortedTree empty = new SortedTree(false);
    private final Slab slab;
    private final Field ranking;
    private final Field keyHigh;
    private final Field keyLow;

    private SortedTree[] trees = new SortedTree[0];

    /** Creates an index over an empty slab. No two records of a ranking may have the same key. */
    public RankIndex(final Slab slab, final Field ranking, final Field keyHigh, final Field keyLow)
    {
        this.slab = slab;
        this.ranking = ranking;
        this.keyHigh = keyHigh;
        this.keyLow = keyLow;
    }

    /** Returns the records of a ranking, for reading. The words of a key are the value and the id in the tree. */
    public SortedTree tree(final int number)
    {
        return number < trees.length && trees[number] != null ? trees[number] : empty;
    }

    @Override
    public void link(final int slot)
    {
        final int number = (int)slab.get(slot, ranking);
        if (number >= trees.length)
        {
            trees = Arrays.copyOf(trees, 2 * number + 1);
        }
        if (trees[number] == null)
        {
            trees[number] = empty.newSibling();
        }
        trees[number].add(slab.get(slot, keyHigh), slab.get(slot, keyLow), slot);
    }

    @Override
    public void unlink(final int slot)
    {
        trees[(int)slab.get(slot, ranking)].remove(slab.get(slot, keyHigh), slab.get(slot, keyLow), slot);
    }

    @Override
    public void rebuild()
    {
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            link(slot);
        }
    }

    @Override
    public long bytes()
    {
        return empty.bytes();
    }
}
