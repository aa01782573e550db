package io.muster.game.output;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The unacknowledged outputs of one player, numbered from 1, with a cursor at the next one to send.
 * <pre>
 *   head ──────────── unsent ──────────── tail
 *    │ sent, not acked   │ not sent, or to be sent again
 * </pre>
 * Holds a pooled buffer only while it is not empty. The buffer grows with its content, up to the limit.
 */
public final class UnackedOutputs
{
    private static final int TICK_OFFSET = 8;
    private static final int HEADER_BYTES = 16;

    private final BufferPool pool;
    private int bytesMax;
    private UnsafeBuffer buffer;
    private int head;
    private int unsent;
    private int tail;
    private long headSeq = 1;
    private long unsentSeq = 1;
    private long nextSeq = 1;

    /** @param bytesMax limit of the total size, 16 bytes per output included. */
    public UnackedOutputs(final BufferPool pool, final int bytesMax)
    {
        this.pool = pool;
        this.bytesMax = bytesMax;
    }

    /** Changes the limit for the outputs that follow. */
    public void limit(final int newBytesMax)
    {
        bytesMax = newBytesMax;
    }

    /** Appends an output. Returns false, and changes nothing, when it would exceed the limit or the node's memory. */
    public boolean append(final long tick, final DirectBuffer payload, final int offset, final int length)
    {
        final int bytes = recordBytes(length);
        if (bytes() + bytes > bytesMax || needsLargerBuffer(bytes) && pool.budget().isExhausted())
        {
            return false;
        }

        ensureCapacity(bytes);
        buffer.putInt(tail, length);
        buffer.putLong(tail + TICK_OFFSET, tick);
        buffer.putBytes(tail + HEADER_BYTES, payload, offset, length);
        tail += bytes;
        nextSeq++;
        return true;
    }

    /** Removes outputs up to this number. Returns false for a number that is already acknowledged or was never sent. */
    public boolean ack(final long seq)
    {
        if (seq < headSeq || seq >= nextSeq)
        {
            return false;
        }

        while (headSeq <= seq)
        {
            head += recordBytes(buffer.getInt(head));
            headSeq++;
        }
        if (unsentSeq < headSeq)
        {
            unsent = head;
            unsentSeq = headSeq;
        }
        if (isEmpty())
        {
            releaseBuffer();
        }
        return true;
    }

    /** Passes all outputs to a visitor. */
    public void visit(final PayloadVisitor visitor)
    {
        long seq = headSeq;
        for (int record = head; record < tail; record += recordBytes(buffer.getInt(record)))
        {
            visitor.onPayload(seq++, 0, buffer.getLong(record + TICK_OFFSET),
                new UnsafeBuffer(buffer, record + HEADER_BYTES, buffer.getInt(record)));
        }
    }

    /** Removes all outputs, and continues the numbers of another buffer after its last acknowledged output. */
    public void restore(final long ackedSeq)
    {
        reset();
        headSeq += ackedSeq;
        unsentSeq = headSeq;
        nextSeq = headSeq;
    }

    /** Schedules all outputs to be sent again. */
    public void rewind()
    {
        unsent = head;
        unsentSeq = headSeq;
    }

    /** Removes all outputs, and restarts the numbers at 1 for another player. */
    public void reset()
    {
        if (buffer != null)
        {
            releaseBuffer();
        }
        headSeq = 1;
        unsentSeq = 1;
        nextSeq = 1;
    }

    public boolean isEmpty()
    {
        return head == tail;
    }

    public boolean hasUnsent()
    {
        return unsent < tail;
    }

    /** True if an output was sent and is not acknowledged. */
    public boolean awaitsAck()
    {
        return head < unsent;
    }

    /** Returns the number of the last output that was acknowledged. */
    public long ackedSeq()
    {
        return headSeq - 1;
    }

    /** Returns the number of the last output. */
    public long lastSeq()
    {
        return nextSeq - 1;
    }

    /** Returns the total size in bytes. */
    public int bytes()
    {
        return tail - head;
    }

    /** Returns the number of the next output to send. The four methods below also refer to it. */
    public long unsentSeq()
    {
        return unsentSeq;
    }

    public long unsentTick()
    {
        return buffer.getLong(unsent + TICK_OFFSET);
    }

    public DirectBuffer unsentBuffer()
    {
        return buffer;
    }

    public int unsentOffset()
    {
        return unsent + HEADER_BYTES;
    }

    public int unsentLength()
    {
        return buffer.getInt(unsent);
    }

    /** Advances the cursor to the following output. */
    public void sent()
    {
        unsent += recordBytes(unsentLength());
        unsentSeq++;
    }

    private void ensureCapacity(final int bytes)
    {
        if (buffer == null)
        {
            buffer = pool.acquire(bytes);
        }
        else if (needsLargerBuffer(bytes))
        {
            moveTo(pool.acquire(Math.max(buffer.capacity() + 1, bytes() + bytes)));
        }
        else if (tail + bytes > buffer.capacity())
        {
            moveTo(buffer);
        }
    }

    /** Compacting a buffer that is at most half full moves each byte at most once for each byte appended. */
    private boolean needsLargerBuffer(final int bytes)
    {
        return buffer != null && tail + bytes > buffer.capacity() && bytes() + bytes > buffer.capacity() / 2;
    }

    private void moveTo(final UnsafeBuffer target)
    {
        final UnsafeBuffer source = buffer;
        target.putBytes(0, source, head, tail - head);
        tail -= head;
        unsent -= head;
        head = 0;
        buffer = target;
        if (source != target)
        {
            pool.release(source);
        }
    }

    private void releaseBuffer()
    {
        pool.release(buffer);
        buffer = null;
        head = 0;
        unsent = 0;
        tail = 0;
    }

    private static int recordBytes(final int length)
    {
        return BitUtil.align(HEADER_BYTES + length, Long.BYTES);
    }
}
