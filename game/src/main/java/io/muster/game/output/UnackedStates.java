package io.muster.game.output;

import io.muster.game.typed.wire.GameShape;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * The unacknowledged states of one player: the newest value of each key, numbered in the order in which the game set
 * them.
 * <pre>
 *   offset of each key │ 5: key 2 │ (6: replaced) │ 7: key 0 │ 8: key 6 │
 *                        head       sent, not acknowledged     unsent     tail
 * </pre>
 * A value that is replaced before it was sent is never sent, so a player that was disconnected receives one value per
 * key. Holds a pooled buffer only while it is not empty: at most twice the size of {@link #KEYS_MAX} values, rounded up
 * to a size of the pool. Only a typed game of format 2 has more keys.
 */
public final class UnackedStates
{
    /** Number of the keys that any game has; they are from 0 to this - 1. */
    public static final int KEYS_MAX = 64;

    private static final int REPLACED = -1;
    private static final int KEY_OFFSET = 4;
    private static final int SEQ_OFFSET = 8;
    private static final int TICK_OFFSET = 16;
    private static final int HEADER_BYTES = 24;
    private static final int RECORDS_OFFSET = KEYS_MAX * Integer.BYTES;

    private final BufferPool pool;
    private UnsafeBuffer buffer;
    /** The offsets of the keys from {@link #KEYS_MAX} on; null until such a key is set. */
    private int[] highRecords;
    private int head;
    private int unsent;
    private int tail;
    private int bytes;
    private long lastSeq;
    private long ackedSeq;
    private long previousSeq;
    /** The value that was sent before the first value of this buffer, or 0. */
    private long outerPreviousSeq;

    public UnackedStates(final BufferPool pool)
    {
        this.pool = pool;
    }

    /** Sets the value of a key, and removes the previous one. */
    public void set(final int key, final long tick, final DirectBuffer payload, final int offset, final int length)
    {
        remove(key);
        final int recordBytes = recordBytes(length);
        ensureCapacity(recordBytes);
        setRecord(buffer, key, tail);
        buffer.putInt(tail, length);
        buffer.putInt(tail + KEY_OFFSET, key);
        buffer.putLong(tail + SEQ_OFFSET, ++lastSeq);
        buffer.putLong(tail + TICK_OFFSET, tick);
        buffer.putBytes(tail + HEADER_BYTES, payload, offset, length);
        tail += recordBytes;
        bytes += recordBytes;
    }

    /** Removes values up to this number. Returns false for a number that is already acknowledged or was never used. */
    public boolean ack(final long seq)
    {
        if (seq <= ackedSeq || seq > lastSeq)
        {
            return false;
        }

        ackedSeq = seq;
        while (head < tail && buffer.getLong(head + SEQ_OFFSET) <= seq)
        {
            remove(buffer.getInt(head + KEY_OFFSET));
        }
        if (isEmpty() && buffer != null)
        {
            releaseBuffer();
        }
        return true;
    }

    /**
     * Sets values of this buffer in another buffer.
     *
     * @param keys     the {@link #bitOf bit} of each key to copy.
     * @param replaces false to keep a value that the other buffer has under the same key.
     */
    void copyTo(final UnackedStates target, final long keys, final boolean replaces)
    {
        for (int record = head; record < tail; record = next(record))
        {
            final int key = buffer.getInt(record + KEY_OFFSET);
            if (key != REPLACED && (keys & bitOf(key)) != 0 && (replaces || target.recordOf(key) == 0))
            {
                target.set(
                    key, buffer.getLong(record + TICK_OFFSET), buffer, record + HEADER_BYTES, buffer.getInt(record));
            }
        }
    }

    /** The keys from 63 on share a bit. */
    static long bitOf(final int key)
    {
        return 1L << Math.min(key, KEYS_MAX - 1);
    }

    /** Copies the unsent values with their numbers into an empty buffer, and counts them as sent here. */
    public void moveUnsentTo(final UnackedStates target)
    {
        target.outerPreviousSeq = previousSeq();
        for (; hasUnsent(); sent())
        {
            target.lastSeq = unsentSeq() - 1;
            target.set(unsentKey(), unsentTick(), buffer, unsentOffset(), unsentLength());
        }
    }

    /** Removes the parts of the delta of a typed game of format 2. */
    public void removeLargeParts()
    {
        for (int key = GameShape.FIRST_LARGE_PART_KEY; key < GameShape.KEYS_MAX; key++)
        {
            remove(key);
        }
    }

    /** Passes all values to a visitor. */
    public void visit(final PayloadVisitor visitor)
    {
        for (int record = head; record < tail; record = next(record))
        {
            if (buffer.getInt(record + KEY_OFFSET) != REPLACED)
            {
                visitor.onPayload(buffer.getLong(record + SEQ_OFFSET), buffer.getInt(record + KEY_OFFSET),
                    buffer.getLong(record + TICK_OFFSET),
                    new UnsafeBuffer(buffer, record + HEADER_BYTES, buffer.getInt(record)));
            }
        }
    }

    /** Removes all values, and continues the numbers of another buffer. Its values follow. */
    public void restore(final long newAckedSeq, final long newLastSeq)
    {
        reset();
        ackedSeq = newAckedSeq;
        lastSeq = newLastSeq;
    }

    /** Adds a value that {@link #visit} of another buffer has passed. */
    public void restore(final long seq, final int key, final long tick, final DirectBuffer payload)
    {
        final long highestSeq = Math.max(lastSeq, seq);
        lastSeq = seq - 1;
        set(key, tick, payload, 0, payload.capacity());
        lastSeq = highestSeq;
    }

    /** Schedules all values to be sent again. */
    public void rewind()
    {
        unsent = head;
    }

    /** Removes all values, and restarts the numbers at 1 for another player. */
    public void reset()
    {
        if (buffer != null)
        {
            releaseBuffer();
        }
        lastSeq = 0;
        ackedSeq = 0;
    }

    public boolean isEmpty()
    {
        return bytes == 0;
    }

    public boolean hasUnsent()
    {
        while (unsent < tail && buffer.getInt(unsent + KEY_OFFSET) == REPLACED)
        {
            unsent = next(unsent);
        }
        return unsent < tail;
    }

    /** True if a value was sent and is neither acknowledged nor replaced. */
    public boolean awaitsAck()
    {
        return head < unsent;
    }

    /** Returns the number of the last value that was acknowledged. */
    public long ackedSeq()
    {
        return ackedSeq;
    }

    /** Returns the number of the last value. */
    public long lastSeq()
    {
        return lastSeq;
    }

    /** Returns the total size in bytes, headers included. */
    public int bytes()
    {
        return bytes;
    }

    /** Returns the number of the next value to send; valid after {@link #hasUnsent}. So are the six methods below. */
    public long unsentSeq()
    {
        return buffer.getLong(unsent + SEQ_OFFSET);
    }

    /** Returns the number of the value sent before; 0 when the player needs no earlier one. */
    public long previousSeq()
    {
        return awaitsAck() ? previousSeq : outerPreviousSeq;
    }

    public int unsentKey()
    {
        return buffer.getInt(unsent + KEY_OFFSET);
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

    /** Advances the cursor to the following value. */
    public void sent()
    {
        previousSeq = unsentSeq();
        unsent = next(unsent);
    }

    /** Removes the value of a key. Leaves {@code head} at a value that is not replaced, or at {@code tail}. */
    void remove(final int key)
    {
        final int record = recordOf(key);
        if (record == 0)
        {
            return;
        }

        setRecord(buffer, key, 0);
        buffer.putInt(record + KEY_OFFSET, REPLACED);
        bytes -= recordBytes(buffer.getInt(record));
        while (head < tail && buffer.getInt(head + KEY_OFFSET) == REPLACED)
        {
            head = next(head);
        }
        if (head == tail)
        {
            head = RECORDS_OFFSET;
            tail = RECORDS_OFFSET;
            unsent = RECORDS_OFFSET;
        }
        unsent = Math.max(unsent, head);
    }

    /** Returns the offset of the value of a key, or 0. */
    private int recordOf(final int key)
    {
        return key >= KEYS_MAX ? highRecords == null ? 0 : highRecords[key - KEYS_MAX] :
            buffer == null ? 0 : buffer.getInt(key * Integer.BYTES);
    }

    private void setRecord(final UnsafeBuffer target, final int key, final int record)
    {
        if (key < KEYS_MAX)
        {
            target.putInt(key * Integer.BYTES, record);
        }
        else
        {
            highRecords = highRecords == null ? new int[GameShape.KEYS_MAX - KEYS_MAX] : highRecords;
            highRecords[key - KEYS_MAX] = record;
        }
    }

    private void ensureCapacity(final int more)
    {
        if (buffer == null)
        {
            buffer = pool.acquire(RECORDS_OFFSET + more);
            buffer.setMemory(0, RECORDS_OFFSET, (byte)0);
            head = RECORDS_OFFSET;
            unsent = RECORDS_OFFSET;
            tail = RECORDS_OFFSET;
        }
        else if (tail + more > buffer.capacity())
        {
            // Compacting a buffer that is at most half full moves each byte at most once for each byte appended.
            final boolean isHalfEmpty = RECORDS_OFFSET + bytes + more <= buffer.capacity() / 2;
            moveTo(isHalfEmpty ? buffer :
                pool.acquire(Math.max(buffer.capacity() + 1, RECORDS_OFFSET + bytes + more)));
        }
    }

    /** Moves all values that are not replaced to the beginning of a buffer, which may be the same one. */
    private void moveTo(final UnsafeBuffer target)
    {
        final UnsafeBuffer source = buffer;
        target.putBytes(0, source, 0, RECORDS_OFFSET);
        int end = RECORDS_OFFSET;
        int newUnsent = RECORDS_OFFSET;
        for (int record = head; record < tail;)
        {
            final int recordBytes = recordBytes(source.getInt(record));
            final int key = source.getInt(record + KEY_OFFSET);
            if (key != REPLACED)
            {
                target.putBytes(end, source, record, recordBytes);
                setRecord(target, key, end);
                end += recordBytes;
            }
            record += recordBytes;
            newUnsent = record <= unsent ? end : newUnsent;
        }
        head = RECORDS_OFFSET;
        unsent = newUnsent;
        tail = end;
        buffer = target;
        if (source != target)
        {
            pool.release(source);
        }
    }

    private void releaseBuffer()
    {
        if (highRecords != null)
        {
            Arrays.fill(highRecords, 0);
        }
        pool.release(buffer);
        buffer = null;
        head = 0;
        unsent = 0;
        tail = 0;
        bytes = 0;
    }

    private int next(final int record)
    {
        return record + recordBytes(buffer.getInt(record));
    }

    private static int recordBytes(final int length)
    {
        return BitUtil.align(HEADER_BYTES + length, Long.BYTES);
    }
}
