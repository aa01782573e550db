package io.muster.client.state;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Buffers the inputs that the game has not acknowledged, to send them again if necessary. Payloads are stored one after
 * the other in a ring. A payload that does not fit before the end of the ring is stored at its start.
 */
public final class InputWindow
{
    private final UnsafeBuffer bytes;
    private final int[] offsets;
    private final int[] lengths;
    private final int inputsMax;
    private long ackedSeq;
    private long lastSeq;
    private int slotShift;

    /**
     * @param inputsMax maximum number of unacknowledged inputs.
     * @param bytesMax  maximum total size of their payloads.
     */
    public InputWindow(final int inputsMax, final int bytesMax)
    {
        this.inputsMax = inputsMax;
        bytes = new UnsafeBuffer(new byte[bytesMax]);
        offsets = new int[BitUtil.findNextPositivePowerOfTwo(inputsMax)];
        lengths = new int[offsets.length];
    }

    /** Removes all inputs; the next one has the number 1. */
    public void clear()
    {
        ackedSeq = 0;
        lastSeq = 0;
    }

    /** Gives the unacknowledged inputs, and all later ones, the numbers that follow an input of an earlier client. */
    public void continueAfter(final long inputSeq)
    {
        final long distance = inputSeq - ackedSeq;
        ackedSeq += distance;
        lastSeq += distance;
        slotShift += (int)distance;
    }

    /**
     * Appends an input.
     *
     * @return its number, or 0 if the window is full.
     */
    public long add(final DirectBuffer payload, final int offset, final int length)
    {
        final int at = placeFor(length);
        if (at < 0 || lastSeq - ackedSeq == inputsMax)
        {
            return 0;
        }
        lastSeq++;
        bytes.putBytes(at, payload, offset, length);
        offsets[slotOf(lastSeq)] = at;
        lengths[slotOf(lastSeq)] = length;
        return lastSeq;
    }

    /**
     * Acknowledges all inputs up to a number.
     *
     * @return true if at least one of them was unacknowledged. Numbers that were never used are ignored.
     */
    public boolean ack(final long inputSeq)
    {
        if (inputSeq <= ackedSeq || inputSeq > lastSeq)
        {
            return false;
        }
        ackedSeq = inputSeq;
        return true;
    }

    /** Returns the last acknowledged input. */
    public long ackedSeq()
    {
        return ackedSeq;
    }

    /** Returns the last input. */
    public long lastSeq()
    {
        return lastSeq;
    }

    /** Returns the buffer with the payloads. */
    public DirectBuffer buffer()
    {
        return bytes;
    }

    /** Returns the offset of an unacknowledged payload in {@link #buffer}. */
    public int offset(final long inputSeq)
    {
        return offsets[slotOf(inputSeq)];
    }

    /** Returns the length of an unacknowledged payload. */
    public int length(final long inputSeq)
    {
        return lengths[slotOf(inputSeq)];
    }

    /**
     * Returns the offset for a new payload, or -1. Used bytes extend from the oldest to the end of the newest input.
     */
    private int placeFor(final int length)
    {
        if (lastSeq == ackedSeq)
        {
            return length <= bytes.capacity() ? 0 : -1;
        }
        final int head = offset(ackedSeq + 1);
        final int tail = offset(lastSeq) + length(lastSeq);
        final boolean isWrapped = offset(lastSeq) < head;
        if (isWrapped)
        {
            return tail + length < head ? tail : -1;
        }
        if (tail + length <= bytes.capacity())
        {
            return tail;
        }
        return length < head ? 0 : -1;
    }

    private int slotOf(final long inputSeq)
    {
        return ((int)inputSeq - slotShift) & (offsets.length - 1);
    }
}
