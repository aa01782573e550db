package io.muster.master.engine.slab;

/** The records of a slab that a snapshot has not written yet: a bitmap, which begins with all records in use. */
public final class UnwrittenRecords
{
    private final long[] words;

    UnwrittenRecords(final SlotSet live)
    {
        words = live.toBitmap();
    }

    /** True if there was a record at a slot when the snapshot began, and it was not taken yet. */
    boolean contains(final int slot)
    {
        final int word = slot >>> 6;
        return word < words.length && (words[word] & 1L << slot) != 0;
    }

    /** Returns the slot of the first unwritten record, from the given one on, or {@link Slab#NONE}. */
    public int next(final int fromSlot)
    {
        long mask = -1L << fromSlot;
        for (int word = fromSlot >>> 6; word < words.length; word++)
        {
            final long bits = words[word] & mask;
            if (bits != 0)
            {
                return word << 6 | Long.numberOfTrailingZeros(bits);
            }
            mask = -1L;
        }
        return Slab.NONE;
    }

    /**
     * Removes the records in a range of slots, because the caller writes them now.
     *
     * @param firstSlot a multiple of the number of slots.
     * @param slots     a power of two, up to 64.
     * @return a bit for each removed record, the lowest for the first slot.
     */
    public long take(final int firstSlot, final int slots)
    {
        final int word = firstSlot >>> 6;
        final long taken = words[word] & -1L >>> Long.SIZE - slots << firstSlot;
        words[word] ^= taken;
        return taken >>> firstSlot;
    }
}
