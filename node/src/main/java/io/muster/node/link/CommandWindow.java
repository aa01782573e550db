package io.muster.node.link;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A ring buffer with the commands of one incarnation that the master has not applied yet, numbered from 1.
 * <p>
 * Commands are stored in the format of a batch: length (uint16, little endian), then the message. So a batch is one
 * copy out of the ring. The window is limited in bytes and in commands. Allocates only in the constructor.
 */
final class CommandWindow
{
    /** Overhead of a command in a batch. */
    static final int LENGTH_BYTES = 2;

    private final UnsafeBuffer ring;
    /** The end of each command, counted in bytes since the start of the incarnation. */
    private final long[] ends;
    private long firstSeq = 1;
    private long lastSeq;
    private long firstByte;
    private long endByte;

    /** Both limits are rounded up to powers of two. */
    CommandWindow(final int bytesMax, final int commandsMax)
    {
        ring = new UnsafeBuffer(new byte[BitUtil.findNextPositivePowerOfTwo(bytesMax)]);
        ends = new long[BitUtil.findNextPositivePowerOfTwo(commandsMax)];
    }

    /** @return false if the window is full. */
    boolean append(final DirectBuffer buffer, final int offset, final int length)
    {
        if (endByte + LENGTH_BYTES + length - firstByte > ring.capacity() || count() == ends.length)
        {
            return false;
        }

        putByte(endByte, length);
        putByte(endByte + 1, length >> 8);
        put(endByte + LENGTH_BYTES, buffer, offset, length);
        endByte += LENGTH_BYTES + length;
        lastSeq++;
        ends[slot(lastSeq)] = endByte;
        return true;
    }

    /** Removes all commands up to this number. */
    void trim(final long appliedSeq)
    {
        check(appliedSeq <= lastSeq, "a command was applied before it was sent");

        if (appliedSeq >= firstSeq)
        {
            firstByte = ends[slot(appliedSeq)];
            firstSeq = appliedSeq + 1;
        }
    }

    /** Returns the number of commands from {@code seq} on that fit into a size, including their lengths. */
    int countThatFit(final long seq, final int bytesMax, final int commandsMax)
    {
        final long lastByte = begin(seq) + bytesMax;
        final long lastSeqMax = Math.min(lastSeq, seq + commandsMax - 1);
        long next = seq;
        while (next <= lastSeqMax && ends[slot(next)] <= lastByte)
        {
            next++;
        }
        return (int)(next - seq);
    }

    /** Copies commands in the format of a batch. @return the number of bytes copied. */
    int copy(final long seq, final int count, final MutableDirectBuffer to, final int offset)
    {
        final long begin = begin(seq);
        final int length = (int)(ends[slot(seq + count - 1)] - begin);
        final int index = index(begin);
        final int untilEnd = Math.min(length, ring.capacity() - index);
        to.putBytes(offset, ring, index, untilEnd);
        to.putBytes(offset + untilEnd, ring, 0, length - untilEnd);
        return length;
    }

    /** Removes all commands, and starts again at number 1. */
    void clear()
    {
        firstSeq = 1;
        lastSeq = 0;
        firstByte = 0;
        endByte = 0;
    }

    long firstSeq()
    {
        return firstSeq;
    }

    /** Returns the last command, or {@code firstSeq() - 1} if the window is empty. */
    long lastSeq()
    {
        return lastSeq;
    }

    int count()
    {
        return (int)(lastSeq - firstSeq + 1);
    }

    /** Returns the size of all commands, including their lengths. */
    int bytes()
    {
        return (int)(endByte - firstByte);
    }

    /** Returns the size of the commands from a number on, including their lengths. */
    int bytesFrom(final long seq)
    {
        return (int)(endByte - begin(seq));
    }

    private long begin(final long seq)
    {
        check(seq >= firstSeq && seq <= lastSeq + 1, "the command is not in the window");
        return seq == firstSeq ? firstByte : ends[slot(seq - 1)];
    }

    private void put(final long at, final DirectBuffer buffer, final int offset, final int length)
    {
        final int index = index(at);
        final int untilEnd = Math.min(length, ring.capacity() - index);
        ring.putBytes(index, buffer, offset, untilEnd);
        ring.putBytes(0, buffer, offset + untilEnd, length - untilEnd);
    }

    private void putByte(final long at, final int value)
    {
        ring.putByte(index(at), (byte)value);
    }

    private int index(final long at)
    {
        return (int)at & (ring.capacity() - 1);
    }

    private int slot(final long seq)
    {
        return (int)seq & (ends.length - 1);
    }

    private static void check(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new IllegalStateException(otherwise);
        }
    }
}
