package io.muster.master.engine.outbox;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The events that one node has not acknowledged, in order, numbered from 1 in each incarnation.
 * <p>
 * An outbox is replicated state, and so is the moment at which it is full. That moment depends only on the stored
 * events, not on their offsets in the ring, which a restored replica would not know. The ring grows with its contents.
 * Its size is at most the limit and the longest event, because wrapping can waste almost that much.
 * <p>
 * Events that free something at the node are stored beyond the limit. Then the ring shrinks again once it is empty.
 */
public final class Outbox
{
    /** Longest message that an outbox takes, in bytes. */
    public static final int MESSAGE_BYTES_MAX = 1024;

    static final int LENGTH_OFFSET = 0;
    static final int POSITION_OFFSET = 8;
    static final int APPLIED_OFFSET = 16;
    static final int MESSAGE_OFFSET = 24;

    /** A marker in place of a record: the next record is at the start of the ring. */
    private static final int WRAPPED = -1;
    private static final int ALIGNMENT = 8;
    private static final int CAPACITY_MIN = 64 * 1024;
    private static final int EXCEEDED_BYTES_MAX = 1 << 29;

    private int bytesMax;
    private int capacity;
    private UnsafeBuffer ring;
    private long firstSeq;
    private long lastSeq;
    private int head;
    private int tail;
    private int bytes;
    private long epoch;

    /** @param bytesMax limit of all stored events, each with 24 bytes of overhead and rounded up to 8. */
    public Outbox(final int bytesMax)
    {
        this.bytesMax = bytesMax;
        capacity = CAPACITY_MIN;
        ring = new UnsafeBuffer(new byte[capacity]);
        startAfter(0);
    }

    /** Changes the limit. Events that are already stored stay, even beyond it. */
    public void limit(final int newBytesMax)
    {
        bytesMax = newBytesMax;
    }

    /** True if the next record fits behind the latest one, or at the start of the ring. */
    private boolean hasRoomFor(final int recordBytes)
    {
        final boolean isWrapped = bytes > 0 && tail <= head;
        return isWrapped ? recordBytes <= head - tail : recordBytes <= Math.max(capacity - tail, head);
    }

    /** Doubles the ring, up to the largest size that it can need for events within the limit. */
    private void grow()
    {
        final long limitedCapacity = limitedCapacity();
        final int grown = Math.toIntExact(
            capacity < limitedCapacity ? Math.min(2L * capacity, limitedCapacity) : 2L * capacity);
        final UnsafeBuffer larger = new UnsafeBuffer(new byte[grown]);
        int from = head;
        int to = 0;
        for (long seq = firstSeq; seq <= lastSeq; seq++)
        {
            from = recordAt(from);
            final int recordBytes = recordBytes(ring.getInt(from + LENGTH_OFFSET));
            larger.putBytes(to, ring, from, recordBytes);
            from += recordBytes;
            to += recordBytes;
        }
        ring = larger;
        capacity = grown;
        head = 0;
        tail = to;
        epoch++;
    }

    private long limitedCapacity()
    {
        return Math.max(CAPACITY_MIN, (long)align(bytesMax) + recordBytes(MESSAGE_BYTES_MAX));
    }

    /** Removes all events. The next event follows the given number. */
    public void startAfter(final long eventSeq)
    {
        firstSeq = eventSeq + 1;
        lastSeq = eventSeq;
        bytes = 0;
        epoch++;
        restartRing();
    }

    /** Starting over at 0 keeps the outbox of a node that acknowledges promptly within a few cache lines. */
    private void restartRing()
    {
        head = 0;
        tail = 0;
        if (capacity > limitedCapacity())
        {
            capacity = CAPACITY_MIN;
            ring = new UnsafeBuffer(new byte[capacity]);
            epoch++;
        }
    }

    /**
     * Appends a message as the next event.
     *
     * @return false if it exceeds the limit; then nothing is changed.
     */
    public boolean append(
        final long position,
        final long appliedCommandSeq,
        final DirectBuffer message,
        final int offset,
        final int length)
    {
        final boolean isWithinLimit = bytes + recordBytes(length) <= bytesMax;
        if (isWithinLimit)
        {
            appendRequired(position, appliedCommandSeq, message, offset, length);
        }
        return isWithinLimit;
    }

    /** Appends a message as the next event, even beyond the limit. */
    public void appendRequired(
        final long position,
        final long appliedCommandSeq,
        final DirectBuffer message,
        final int offset,
        final int length)
    {
        if (length > MESSAGE_BYTES_MAX)
        {
            throw new IllegalArgumentException("an event of " + length + " bytes");
        }

        final int recordBytes = recordBytes(length);
        while (!hasRoomFor(recordBytes))
        {
            grow();
        }
        final int index = reserve(recordBytes);
        ring.putInt(index + LENGTH_OFFSET, length);
        ring.putLong(index + POSITION_OFFSET, position);
        ring.putLong(index + APPLIED_OFFSET, appliedCommandSeq);
        ring.putBytes(index + MESSAGE_OFFSET, message, offset, length);
        tail = index + recordBytes;
        bytes += recordBytes;
        lastSeq++;
    }

    private int reserve(final int recordBytes)
    {
        if (recordBytes <= capacity - tail)
        {
            return tail;
        }
        if (tail < capacity)
        {
            ring.putInt(tail + LENGTH_OFFSET, WRAPPED);
        }
        return 0;
    }

    /** Removes every event up to an acknowledged one. A number that was never assigned changes nothing. */
    public void trim(final long ackedEventSeq)
    {
        if (ackedEventSeq > lastSeq)
        {
            return;
        }
        while (firstSeq <= ackedEventSeq)
        {
            final int index = recordAt(head);
            final int recordBytes = recordBytes(ring.getInt(index + LENGTH_OFFSET));
            head = index + recordBytes;
            bytes -= recordBytes;
            firstSeq++;
        }
        if (bytes == 0)
        {
            restartRing();
        }
    }

    /** Returns the number of the first stored event, or {@link #lastSeq()} + 1 if there is none. */
    public long firstSeq()
    {
        return firstSeq;
    }

    /** Returns the number of the latest event, stored or not; 0 before the first one. */
    public long lastSeq()
    {
        return lastSeq;
    }

    /** True if the node has acknowledged every event. */
    public boolean isEmpty()
    {
        return firstSeq > lastSeq;
    }

    /** True while events beyond the limit may be stored: the ring cannot be larger than an array. */
    public boolean mayExceedLimit()
    {
        return bytes < EXCEEDED_BYTES_MAX;
    }

    /** True if more than half of the limit is in use. */
    public boolean isHalfFull()
    {
        return bytes > bytesMax / 2;
    }

    /** Returns the bytes that count towards the limit. */
    public int bytes()
    {
        return bytes;
    }

    /** Returns a number that changes when the outbox is reset or moved, which invalidates the offsets of readers. */
    long epoch()
    {
        return epoch;
    }

    int head()
    {
        return head;
    }

    DirectBuffer ring()
    {
        return ring;
    }

    /** Returns the offset of a record, which may have wrapped to the start of the ring. */
    int recordAt(final int index)
    {
        return index == capacity || ring.getInt(index + LENGTH_OFFSET) == WRAPPED ? 0 : index;
    }

    static int recordBytes(final int messageBytes)
    {
        return align(MESSAGE_OFFSET + messageBytes);
    }

    private static int align(final int bytes)
    {
        return (bytes + ALIGNMENT - 1) & -ALIGNMENT;
    }
}
