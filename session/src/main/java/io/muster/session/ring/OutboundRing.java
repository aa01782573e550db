package io.muster.session.ring;

import io.muster.codecs.RefusalCode;
import io.muster.session.loan.LoanTerms;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/** A ring with messages to players, written by the agent and read by one event loop. */
public final class OutboundRing
{
    /** A message to be sent: connection id, then the message. */
    static final int FRAME = 1;
    /** A connection to be closed: connection id, then the code, then the text. */
    static final int CLOSE = 2;
    /** A socket to be lent: connection id, then the {@link LoanTerms}. */
    static final int LEND = 3;

    /** Offset of the message or the code, after the connection id. */
    private static final int BODY_OFFSET = Long.BYTES;

    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final RingBuffer ring;
    private final MessageHandler dispatch = this::dispatch;
    private final AtomicBoolean isAwaited = new AtomicBoolean();
    private OutboundListener listener;

    public OutboundRing(final int ringBytes)
    {
        ring = new OneToOneRingBuffer(
            new UnsafeBuffer(ByteBuffer.allocateDirect(ringBytes + RingBufferDescriptor.TRAILER_LENGTH)));
    }

    /** Called by the agent. Returns the index for the body of a new message, or 0 if the ring is full. */
    int claim(final int type, final long connectionId, final int bodyLength)
    {
        final int index = ring.tryClaim(type, BODY_OFFSET + bodyLength);
        if (index <= 0)
        {
            return 0;
        }
        ring.buffer().putLong(index, connectionId);
        return index + BODY_OFFSET;
    }

    /** Called by the agent. True if three quarters of the ring are in use. */
    boolean isNearlyFull()
    {
        return ring.size() > ring.capacity() / 4 * 3;
    }

    /** Called by the agent. True unless half of the ring is in use; otherwise the loop wakes the agent later. */
    boolean hasRoom()
    {
        if (ring.size() > ring.capacity() / 2)
        {
            isAwaited.set(true);
            // The loop may have emptied the ring before it could see the flag.
            return ring.size() <= ring.capacity() / 2;
        }
        return true;
    }

    /** Called by the event loop after it has read. True if the agent has waited for room since the last call. */
    public boolean takeAwaited()
    {
        return isAwaited.getAndSet(false);
    }

    /** Called by the agent to complete the message whose body is at an index. */
    void commit(final int bodyIndex)
    {
        ring.commit(bodyIndex - BODY_OFFSET);
    }

    AtomicBuffer buffer()
    {
        return ring.buffer();
    }

    /** Reads messages. Called by the event loop. */
    public int drain(final OutboundListener newListener, final int messagesMax)
    {
        listener = newListener;
        // A read stops at the end of the buffer, and nothing wakes the loop for the messages at its beginning.
        final int read = ring.read(dispatch, messagesMax);
        return read + ring.read(dispatch, messagesMax - read);
    }

    private void dispatch(final int type, final DirectBuffer buffer, final int index, final int length)
    {
        final long connectionId = buffer.getLong(index);
        final int body = index + BODY_OFFSET;
        if (type == FRAME)
        {
            listener.onFrame(connectionId, buffer, body, length - BODY_OFFSET);
        }
        else if (type == LEND)
        {
            listener.onLend(connectionId, LoanTerms.read(buffer, body));
        }
        else
        {
            text.wrap(buffer, body + Integer.BYTES, length - BODY_OFFSET - Integer.BYTES);
            listener.onClose(connectionId, RefusalCode.get(buffer.getInt(body)), text);
        }
    }
}
