package io.muster.master.engine.index.tree;

/**
 * Slots sorted by a number, and by id where the number is equal.
 * <p>
 * It is a B+ tree whose branches count the entries below them, so the size of a range is known in a few steps. Full
 * branches are split on the way down. A full leaf is split only if no neighbour has room for some of its entries. A
 * leaf that is less than half full is merged with a neighbour if both fit well into one. The nodes are pages outside
 * the heap, and unused ones are kept for reuse.
 */
public final class SortedTree
{
    private static final int LEVELS_MAX = 12;
    private static final int LEAF_LOW = SortedLeaves.ENTRIES_MAX / 2;
    private static final int LEAF_SHARED = SortedLeaves.ENTRIES_MAX * 15 / 16;
    private static final int LEAF_GOOD = SortedLeaves.ENTRIES_MAX * 3 / 4;
    private static final int BRANCH_GOOD = SortedBranches.CHILDREN_MAX * 3 / 4;

    private final SortedLeaves leaves;
    private final SortedBranches branches;
    private final int[] path = new int[LEVELS_MAX];
    private final int[] pathIndexes = new int[LEVELS_MAX];
    /** Number of branch levels. At 0 the root is a leaf. */
    private int height;
    private int root;
    private int count;

    /** Creates an empty tree. @param isNarrow true if all values fit into an int, which saves a fifth of the memory. */
    public SortedTree(final boolean isNarrow)
    {
        this(new SortedLeaves(isNarrow), new SortedBranches());
    }

    private SortedTree(final SortedLeaves leaves, final SortedBranches branches)
    {
        this.leaves = leaves;
        this.branches = branches;
        root = leaves.allocate();
    }

    /** Creates an empty tree that shares the pages of this tree, so that each reuses what the other has freed. */
    public SortedTree newSibling()
    {
        return new SortedTree(leaves, branches);
    }

    /** Returns the number of entries. */
    public int count()
    {
        return count;
    }

    /** Returns the number of entries in a range, both ends included. */
    public int count(final long low, final long high)
    {
        return low > high ? 0 : rank(high, Long.MAX_VALUE) - rank(low, Long.MIN_VALUE);
    }

    /** Adds an entry whose id is not in the tree. */
    public void add(final long value, final long id, final int slot)
    {
        if (isFull(root, height))
        {
            raiseRoot();
        }

        int node = root;
        for (int level = height; level > 0; level--)
        {
            int at = branches.childFor(node, value, id);
            final int child = branches.child(node, at);
            if (isFull(child, level - 1))
            {
                if (level == 1)
                {
                    makeRoom(node, at, isAfterAll(child, value, id));
                }
                else
                {
                    splitBranch(node, at);
                }
                at = branches.childFor(node, value, id);
            }
            branches.count(node, at, branches.count(node, at) + 1);
            node = branches.child(node, at);
        }
        leaves.insert(node, leaves.indexOf(node, value, id), value, id, slot);
        count++;
    }

    /** Removes an entry. @throws IllegalStateException if it is not in the tree. */
    public void remove(final long value, final long id, final int slot)
    {
        int node = root;
        for (int depth = 0; depth < height; depth++)
        {
            final int at = branches.childFor(node, value, id);
            branches.count(node, at, branches.count(node, at) - 1);
            path[depth] = node;
            pathIndexes[depth] = at;
            node = branches.child(node, at);
        }
        final int at = leaves.indexOf(node, value, id);
        if (at == leaves.size(node) || leaves.slot(node, at) != slot)
        {
            throw new IllegalStateException("slot " + slot + " is not in the index");
        }
        leaves.remove(node, at);
        count--;
        if (leaves.size(node) < LEAF_LOW && height > 0)
        {
            shrink(node, height - 1);
        }
    }

    /** Returns the size in bytes. */
    public long bytes()
    {
        return leaves.bytes() + branches.bytes();
    }

    SortedLeaves leaves()
    {
        return leaves;
    }

    /** Returns the leaf that contains a key, or would contain it. */
    int leafFor(final long value, final long id)
    {
        int node = root;
        for (int level = height; level > 0; level--)
        {
            node = branches.child(node, branches.childFor(node, value, id));
        }
        return node;
    }

    /** Moves a cursor to the entry that has a number of entries below it, or behind the last entry. */
    void seekRank(final SortedCursor cursor, final int rank)
    {
        int node = root;
        int left = rank;
        for (int level = height; level > 0; level--)
        {
            int at = 0;
            for (; at < branches.size(node) - 1 && left >= branches.count(node, at); at++)
            {
                left -= branches.count(node, at);
            }
            node = branches.child(node, at);
        }
        cursor.moveTo(leaves, node, left);
    }

    /** Fills an empty tree bottom-up with entries that are sorted. */
    public void build(final long[] values, final long[] ids, final int[] slots)
    {
        int last = root;
        final int[] nodes = new int[slots.length / LEAF_GOOD + 2];
        int length = 0;
        nodes[length++] = last;
        for (int i = 0; i < slots.length; i++)
        {
            if (leaves.size(last) == LEAF_GOOD)
            {
                final int leaf = leaves.allocate();
                leaves.insertAfter(last, leaf);
                last = leaf;
                nodes[length++] = leaf;
            }
            leaves.insert(last, leaves.size(last), values[i], ids[i], slots[i]);
        }
        count = slots.length;
        while (length > 1)
        {
            length = buildBranches(nodes, length);
            height++;
        }
        root = nodes[0];
    }

    private int buildBranches(final int[] nodes, final int length)
    {
        int built = 0;
        int branch = SortedLeaves.NONE;
        for (int i = 0; i < length; i++)
        {
            final int child = nodes[i];
            if (i % BRANCH_GOOD == 0)
            {
                branch = branches.allocate();
                nodes[built++] = branch;
            }
            append(branch, child, height);
        }
        return built;
    }

    /** Returns the number of entries below a key. */
    public int rank(final long value, final long id)
    {
        int below = 0;
        int node = root;
        for (int level = height; level > 0; level--)
        {
            final int at = branches.childFor(node, value, id);
            below += branches.countBefore(node, at);
            node = branches.child(node, at);
        }
        return below + leaves.indexOf(node, value, id);
    }

    private void raiseRoot()
    {
        final int raised = branches.allocate();
        append(raised, root, height);
        root = raised;
        height++;
    }

    /** Makes room in a full leaf. At the end of the tree the leaf stays full, which suits values that only grow. */
    private void makeRoom(final int parent, final int at, final boolean isAtEnd)
    {
        final int leaf = branches.child(parent, at);
        final int size = leaves.size(leaf);
        if (isAtEnd)
        {
            splitLeaf(parent, at, size - 1);
        }
        else if (at + 1 < branches.size(parent) && branches.count(parent, at + 1) <= LEAF_SHARED)
        {
            leaves.moveToNext(leaf, (size - branches.count(parent, at + 1)) / 2);
            updateBorder(parent, at);
        }
        else if (at > 0 && branches.count(parent, at - 1) <= LEAF_SHARED)
        {
            leaves.moveToPrevious(leaf, (size - branches.count(parent, at - 1)) / 2);
            updateBorder(parent, at - 1);
        }
        else
        {
            splitLeaf(parent, at, size / 2);
        }
    }

    private void splitLeaf(final int parent, final int at, final int size)
    {
        final int right = leaves.split(branches.child(parent, at), size);
        branches.insert(parent, at + 1, right, 0);
        updateBorder(parent, at);
    }

    /** Updates a parent after entries moved between two leaves. The first leaf's key stays, as a lower bound. */
    private void updateBorder(final int parent, final int at)
    {
        final int right = branches.child(parent, at + 1);
        branches.count(parent, at, leaves.size(branches.child(parent, at)));
        branches.count(parent, at + 1, leaves.size(right));
        branches.key(parent, at + 1, leaves.value(right, 0), leaves.id(right, 0));
    }

    private boolean isAfterAll(final int leaf, final long value, final long id)
    {
        return leaves.next(leaf) == SortedLeaves.NONE && leaves.indexOf(leaf, value, id) == leaves.size(leaf);
    }

    private void splitBranch(final int parent, final int at)
    {
        final int branch = branches.child(parent, at);
        final int right = branches.split(branch, branches.size(branch) / 2);
        branches.count(parent, at, branches.countOf(branch));
        branches.insert(parent, at + 1, right, branches.countOf(right));
        branches.key(parent, at + 1, branches.value(right, 0), branches.id(right, 0));
    }

    /** Merges a small leaf with a neighbour under the same branch, or removes an empty one. */
    private void shrink(final int leaf, final int depth)
    {
        final int parent = path[depth];
        final int at = pathIndexes[depth];
        if (leaves.size(leaf) == 0)
        {
            leaves.free(leaf);
            removeChild(depth, at);
        }
        else if (at + 1 < branches.size(parent) && joins(leaf, branches.child(parent, at + 1)))
        {
            join(depth, at);
        }
        else if (at > 0 && joins(leaf, branches.child(parent, at - 1)))
        {
            join(depth, at - 1);
        }
    }

    private boolean joins(final int leaf, final int other)
    {
        return leaves.size(leaf) + leaves.size(other) <= LEAF_GOOD;
    }

    private void join(final int depth, final int at)
    {
        final int parent = path[depth];
        final int left = branches.child(parent, at);
        leaves.mergeNext(left);
        branches.count(parent, at, leaves.size(left));
        removeChild(depth, at + 1);
    }

    private void removeChild(final int fromDepth, final int fromAt)
    {
        int depth = fromDepth;
        branches.remove(path[depth], fromAt);
        while (branches.size(path[depth]) == 0 && depth > 0)
        {
            branches.free(path[depth]);
            depth--;
            branches.remove(path[depth], pathIndexes[depth]);
        }
        lowerRoot();
    }

    private void lowerRoot()
    {
        while (height > 0 && branches.size(root) <= 1)
        {
            final int lowered = root;
            if (branches.size(lowered) == 1)
            {
                root = branches.child(lowered, 0);
                height--;
            }
            else
            {
                root = leaves.allocate();
                height = 0;
            }
            branches.free(lowered);
        }
    }

    private void append(final int parent, final int child, final int childLevel)
    {
        final int at = branches.size(parent);
        if (childLevel > 0)
        {
            branches.insert(parent, at, child, branches.countOf(child));
            branches.key(parent, at, branches.value(child, 0), branches.id(child, 0));
        }
        else
        {
            branches.insert(parent, at, child, leaves.size(child));
            branches.key(parent, at, leaves.value(child, 0), leaves.id(child, 0));
        }
    }

    private boolean isFull(final int node, final int level)
    {
        return level == 0 ?
            leaves.size(node) == SortedLeaves.ENTRIES_MAX : branches.size(node) == SortedBranches.CHILDREN_MAX;
    }
}
