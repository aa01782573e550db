package io.muster.master.engine.slab;

/**
 * A set of slots that finds its lowest member and its lowest gap in a few steps at any size. It is a hierarchical
 * bitmap: each bit of an upper level summarizes 64 bits of the level below.
 * <p>
 * The set grows outside the heap, by little more than one bit a slot up to its highest member.
 */
public final class SlotSet
{
    private static final int NONE = -1;
    private static final int LEVELS = 5;

    /** A set bit means that at least one slot below it is in the set. */
    private final WordArray[] some = new WordArray[LEVELS];
    /** A set bit means that all slots below it are in the set. The lowest level is the same as that of "some". */
    private final WordArray[] all = new WordArray[LEVELS];
    private int count;

    /** Creates an empty set, which takes no memory. */
    public SlotSet()
    {
        for (int level = 0; level < LEVELS; level++)
        {
            some[level] = new WordArray();
            all[level] = level == 0 ? some[0] : new WordArray();
        }
    }

    /** Returns the number of slots in the set. */
    public int count()
    {
        return count;
    }

    /** True if a slot is in the set. */
    public boolean contains(final int slot)
    {
        return (some[0].get(slot >>> 6) & 1L << slot) != 0;
    }

    /** Adds a slot, unless it is in the set. */
    public void add(final int slot)
    {
        if (!contains(slot))
        {
            count++;
            setSome(slot);
            setAll(slot);
        }
    }

    /** Removes a slot, if it is in the set. */
    public void remove(final int slot)
    {
        if (contains(slot))
        {
            count--;
            clearSome(slot);
            clearAll(slot);
        }
    }

    /** Returns the lowest member from the given slot on, or -1. */
    public int next(final int from)
    {
        int index = from;
        for (int level = 0; level < LEVELS; level++)
        {
            final int word = index >>> 6;
            final long bits = some[level].get(word) & -1L << index;
            if (bits != 0)
            {
                return lowestBelow(level, word << 6 | Long.numberOfTrailingZeros(bits));
            }
            index = word + 1;
        }
        return NONE;
    }

    /** Returns the lowest slot that is not in the set. */
    public int firstGap()
    {
        int index = 0;
        for (int level = LEVELS - 1; level >= 0; level--)
        {
            index = index << 6 | Long.numberOfTrailingZeros(~all[level].get(index));
        }
        return index;
    }

    /** Returns a copy of the set: a bit for each slot, 64 in a word. */
    long[] toBitmap()
    {
        final long[] words = new long[some[0].capacity()];
        for (int word = 0; word < words.length; word++)
        {
            words[word] = some[0].get(word);
        }
        return words;
    }

    /** Returns the size in bytes. */
    public long bytes()
    {
        long bytes = some[0].bytes();
        for (int level = 1; level < LEVELS; level++)
        {
            bytes += some[level].bytes() + all[level].bytes();
        }
        return bytes;
    }

    private int lowestBelow(final int fromLevel, final int fromIndex)
    {
        int index = fromIndex;
        for (int level = fromLevel - 1; level >= 0; level--)
        {
            index = index << 6 | Long.numberOfTrailingZeros(some[level].get(index));
        }
        return index;
    }

    private void setSome(final int slot)
    {
        int index = slot;
        for (int level = 0; level < LEVELS; level++)
        {
            final int word = index >>> 6;
            final long before = some[level].get(word);
            some[level].put(word, before | 1L << index);
            if (before != 0)
            {
                return;
            }
            index = word;
        }
    }

    private void setAll(final int slot)
    {
        int word = slot >>> 6;
        for (int level = 1; level < LEVELS && all[level - 1].get(word) == -1L; level++)
        {
            final int index = word;
            word = index >>> 6;
            all[level].put(word, all[level].get(word) | 1L << index);
        }
    }

    private void clearSome(final int slot)
    {
        int index = slot;
        for (int level = 0; level < LEVELS; level++)
        {
            final int word = index >>> 6;
            final long after = some[level].get(word) & ~(1L << index);
            some[level].put(word, after);
            if (after != 0)
            {
                return;
            }
            index = word;
        }
    }

    private void clearAll(final int slot)
    {
        int index = slot >>> 6;
        for (int level = 1; level < LEVELS; level++)
        {
            final long before = all[level].get(index >>> 6);
            if ((before & 1L << index) == 0)
            {
                return;
            }
            all[level].put(index >>> 6, before & ~(1L << index));
            index >>>= 6;
        }
    }
}
