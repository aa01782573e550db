package io.muster.game.typed.wire;

import org.agrona.DirectBuffer;

import java.util.Arrays;

/** Reads what a {@link RunWriter} has written. Malformed bytes never throw: see {@link #isMalformed}. */
public final class RunReader
{
    private DirectBuffer buffer;
    private int at;
    private int end;
    private boolean isMalformed;

    public RunReader wrap(final DirectBuffer newBuffer, final int offset, final int length)
    {
        buffer = newBuffer;
        at = offset;
        end = offset + length;
        isMalformed = false;
        return this;
    }

    /** True if a read has passed the end of the bytes or of the slots. */
    public boolean isMalformed()
    {
        return isMalformed;
    }

    /** True if bytes remain. */
    public boolean hasMore()
    {
        return at < end;
    }

    public int getByte()
    {
        isMalformed |= at >= end;
        return isMalformed ? 0 : buffer.getByte(at++) & 0xFF;
    }

    public int getVarint()
    {
        int value = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7)
        {
            final int next = getByte();
            value |= (next & 0x7F) << shift;
            if (next < 0x80)
            {
                return value;
            }
        }

        isMalformed = true;
        return 0;
    }

    /** Copies runs into the first slots of an array, up to the end of the bytes or a run without slots. */
    public void getRuns(final int[] slots, final int count)
    {
        for (long slot = 0, run = 1; run > 0 && at < end && !isMalformed;)
        {
            slot += Integer.toUnsignedLong(getVarint());
            run = getByte();
            isMalformed |= slot + run > count;
            for (int i = 0; i < run && !isMalformed; i++)
            {
                final int zigzag = getVarint();
                slots[(int)slot++] = zigzag >>> 1 ^ -(zigzag & 1);
            }
        }
    }

    /** Skips the runs of an event. Returns the tick in its run without slots, or 0 if it has none. */
    public int getTickOfEvent()
    {
        while (hasMore() && !isMalformed)
        {
            final int skip = getVarint();
            final int run = getByte();
            if (run == 0)
            {
                return skip;
            }

            for (int i = 0; i < run; i++)
            {
                getVarint();
            }
        }

        return 0;
    }

    /** Replaces all slots by what {@link RunWriter#putEnded} has written. */
    public void getEnded(final int[] slots)
    {
        Arrays.fill(slots, 0);
        getRuns(slots, slots.length);
    }
}
