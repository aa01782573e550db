package io.muster.master.engine.outbox;

import org.agrona.DirectBuffer;

/**
 * A cursor in an outbox: at an event, or after the last one. It only reads, so it is not replicated state.
 * <p>
 * Events that are removed under the cursor are skipped. When the outbox is reset, the cursor moves to its first event.
 */
public final class OutboxReader
{
    private final Outbox outbox;
    private long epoch = Long.MIN_VALUE;
    private long eventSeq;
    private int index;

    /** Creates a reader at the first stored event. */
    public OutboxReader(final Outbox outbox)
    {
        this.outbox = outbox;
    }

    /**
     * Moves to an event. If it was removed, moves to the first stored one; if it does not exist yet, after the last.
     */
    public void seek(final long seq)
    {
        toFirst();
        while (eventSeq < seq && eventSeq <= outbox.lastSeq())
        {
            step();
        }
    }

    /** True if there is an event at the cursor. Call it before each of the methods that read the event. */
    public boolean hasEvent()
    {
        if (epoch != outbox.epoch() || eventSeq <= outbox.firstSeq())
        {
            toFirst();
        }
        if (eventSeq > outbox.lastSeq())
        {
            return false;
        }
        index = outbox.recordAt(index);
        return true;
    }

    /** Moves to the next event, if {@link #hasEvent()}. */
    public void advance()
    {
        step();
    }

    /** Returns the number of the event. */
    public long eventSeq()
    {
        return eventSeq;
    }

    /** Returns the log position at which the event was written. */
    public long position()
    {
        return outbox.ring().getLong(index + Outbox.POSITION_OFFSET);
    }

    /** Returns the node's last command that was applied when the event was written. */
    public long appliedCommandSeq()
    {
        return outbox.ring().getLong(index + Outbox.APPLIED_OFFSET);
    }

    /** Returns the buffer with the message, which is valid until the engine applies another entry. */
    public DirectBuffer buffer()
    {
        return outbox.ring();
    }

    /** Returns the offset of the message, header first. */
    public int offset()
    {
        return index + Outbox.MESSAGE_OFFSET;
    }

    /** Returns the length of the message in bytes, at most {@link Outbox#MESSAGE_BYTES_MAX}. */
    public int length()
    {
        return outbox.ring().getInt(index + Outbox.LENGTH_OFFSET);
    }

    private void toFirst()
    {
        epoch = outbox.epoch();
        eventSeq = outbox.firstSeq();
        index = outbox.head();
    }

    private void step()
    {
        index = outbox.recordAt(index);
        index += Outbox.recordBytes(length());
        eventSeq++;
    }
}
