package io.muster.game.instance;

import io.muster.game.output.BufferPool;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The queued inputs of an instance's players since its last tick, in order of arrival. The caller limits the number and
 * size per seat. Holds a pooled buffer only while it is not empty.
 */
final class InputQueue
{
    private static final int NO_SEAT = -1;
    private static final int LENGTH_OFFSET = 4;
    /** The sign bit of the length marks an input without a number. */
    private static final int UNNUMBERED = Integer.MIN_VALUE;
    private static final int HEADER_BYTES = 8;

    private final BufferPool pool;
    private UnsafeBuffer buffer;
    private int next;
    private int tail;

    InputQueue(final BufferPool pool)
    {
        this.pool = pool;
    }

    void add(final int seat, final boolean isNumbered, final DirectBuffer payload, final int offset, final int length)
    {
        final int bytes = recordBytes(length);
        ensureCapacity(bytes);
        buffer.putInt(tail, seat);
        buffer.putInt(tail + LENGTH_OFFSET, isNumbered ? length : length | UNNUMBERED);
        buffer.putBytes(tail + HEADER_BYTES, payload, offset, length);
        tail += bytes;
    }

    /** Discards the inputs of a seat whose player has left. */
    void discard(final int seat)
    {
        for (int at = next; at < tail; at += recordBytes(lengthAt(at)))
        {
            if (buffer.getInt(at) == seat)
            {
                buffer.putInt(at, NO_SEAT);
            }
        }
    }

    boolean hasNext()
    {
        while (next < tail && seat() == NO_SEAT)
        {
            removeNext();
        }
        return next < tail;
    }

    /** Returns the seat of the next input. The four methods below also refer to it. */
    int seat()
    {
        return buffer.getInt(next);
    }

    DirectBuffer buffer()
    {
        return buffer;
    }

    int offset()
    {
        return next + HEADER_BYTES;
    }

    int length()
    {
        return lengthAt(next);
    }

    /** False for an input that the node has made of an acknowledgement. */
    boolean isNumbered()
    {
        return buffer.getInt(next + LENGTH_OFFSET) >= 0;
    }

    /** Removes the next input. */
    void removeNext()
    {
        next += recordBytes(length());
    }

    void clear()
    {
        if (buffer != null)
        {
            pool.release(buffer);
            buffer = null;
            next = 0;
            tail = 0;
        }
    }

    private int lengthAt(final int record)
    {
        return buffer.getInt(record + LENGTH_OFFSET) & ~UNNUMBERED;
    }

    private void ensureCapacity(final int bytes)
    {
        if (buffer == null)
        {
            buffer = pool.acquire(bytes);
        }
        else if (tail + bytes > buffer.capacity())
        {
            final UnsafeBuffer larger = pool.acquire(tail + bytes);
            larger.putBytes(0, buffer, 0, tail);
            pool.release(buffer);
            buffer = larger;
        }
    }

    private static int recordBytes(final int length)
    {
        return BitUtil.align(HEADER_BYTES + length, Long.BYTES);
    }
}
