package io.muster.game.typed.wire;

import org.agrona.MutableDirectBuffer;

/** Writes varints, and slots as runs: the number of slots skipped, the number that follow, and their values. */
public final class RunWriter
{
    private static final int VARINT_BYTES_MAX = 5;

    /** The count of a run has one byte, so that it can be written last. */
    private static final int RUN_MAX = 127;

    private MutableDirectBuffer buffer;
    private int end;

    /** The slot that would continue the present run, and the index of the count of that run, or -1. */
    private int next;
    private int countAt;

    public RunWriter wrap(final MutableDirectBuffer newBuffer, final int offset)
    {
        buffer = newBuffer;
        end = offset;
        return this;
    }

    /** Returns the index after the last byte. */
    public int end()
    {
        return end;
    }

    public RunWriter putByte(final int value)
    {
        buffer.putByte(end++, (byte)value);
        return this;
    }

    /** Writes 32 bits without a sign, seven in a byte, the lowest first. */
    public RunWriter putVarint(final int value)
    {
        int left = value;
        for (; (left & ~0x7F) != 0; left >>>= 7)
        {
            putByte(left | 0x80);
        }

        return putByte(left);
    }

    /** Writes all slots that are not zero. */
    public RunWriter putRuns(final int[] slots, final int count)
    {
        putRuns(slots, null, 0, 0, count, Integer.MAX_VALUE);
        return this;
    }

    /** Writes all slots that are not zero, and a run without slots as their end. */
    public RunWriter putEnded(final int[] slots)
    {
        return putRuns(slots, slots.length).putByte(0).putByte(0);
    }

    /**
     * Writes the slots that have changed after a tick; for the tick 0 those that are not zero.
     *
     * @param stamps the tick of the last change of each slot.
     * @param endMax an index that no byte reaches.
     * @return the first slot that did not fit, or the count.
     */
    public int putRuns(
        final int[] slots, final int[] stamps, final int base, final int from, final int count, final int endMax)
    {
        beginRuns();
        for (int slot = from; slot < count; slot++)
        {
            if ((base == 0 ? slots[slot] != 0 : stamps[slot] > base) && !putSlot(slot, slots[slot], endMax))
            {
                return slot;
            }
        }

        return count;
    }

    /** Starts runs that count from the slot 0, for {@link #putSlot}. */
    public void beginRuns()
    {
        next = 0;
        countAt = -1;
    }

    /** Writes a slot after all lower ones. Returns false if it might not end before an index. */
    public boolean putSlot(final int slot, final int value, final int endMax)
    {
        if (end + 2 * VARINT_BYTES_MAX > endMax)
        {
            return false;
        }

        if (countAt < 0 || slot != next || buffer.getByte(countAt) == RUN_MAX)
        {
            countAt = putVarint(slot - next).end;
            putByte(0);
        }

        buffer.putByte(countAt, (byte)(buffer.getByte(countAt) + 1));
        putVarint(value << 1 ^ value >> 31);
        next = slot + 1;
        return true;
    }
}
