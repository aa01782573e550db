package io.muster.session.ring;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import java.nio.ByteBuffer;

/**
 * The ring with messages of players, from the event loops to the agent. If it is full, the event loops refuse further
 * frames, so that a flood of messages never accumulates in memory.
 */
public final class InboundRing
{
    /** Space that an event loop leaves before the message for {@link #frame}. */
    public static final int FRAME_OFFSET = Long.BYTES;

    private static final int OPENED = 1;
    private static final int FRAME = 2;
    private static final int CLOSED = 3;

    /** The agent is woken before the end of a batch that fills this part of the ring. */
    private static final int WAKING_SHARE = 16;

    private final RingBuffer ring;
    private final MessageHandler dispatch = this::dispatch;
    private InboundListener listener;
    private Runnable onWritten = () ->
    {
    };

    public InboundRing(final int ringBytes)
    {
        ring = new ManyToOneRingBuffer(
            new UnsafeBuffer(ByteBuffer.allocateDirect(ringBytes + RingBufferDescriptor.TRAILER_LENGTH)));
    }

    /** Sets a callback for the event loops to wake the agent, before they start. It must be cheap if it is awake. */
    public void onWritten(final Runnable wakeAgent)
    {
        onWritten = wakeAgent;
    }

    /** True if the agent has handled all messages. Any thread may call this. */
    public boolean isEmpty()
    {
        return ring.size() == 0;
    }

    /**
     * Wakes the agent if there are messages. Called by an event loop after a batch.
     *
     * @param isAwaited true if a tick waits for the batch, even if that is empty.
     */
    public void wakeAgent(final boolean isAwaited)
    {
        if (isAwaited || !isEmpty())
        {
            onWritten.run();
        }
    }

    /** Reads messages. Called by the agent. */
    public int poll(final InboundListener newListener, final int messagesMax)
    {
        listener = newListener;
        // A read stops at the end of the buffer, and nothing wakes the agent for the messages at its beginning.
        final int read = ring.read(dispatch, messagesMax);
        return read + ring.read(dispatch, messagesMax - read);
    }

    /**
     * Called by an event loop for a new connection. Returns false if the ring is full.
     *
     * @param network the player's IPv4 address or IPv6 network.
     */
    public boolean opened(final long connectionId, final long network, final MutableDirectBuffer scratch)
    {
        scratch.putLong(FRAME_OFFSET, network);
        return write(OPENED, connectionId, scratch, Long.BYTES);
    }

    /** Opens a connection without an address, for a simulation. Returns false if the ring is full. */
    public boolean opened(final long connectionId, final MutableDirectBuffer scratch)
    {
        return write(OPENED, connectionId, scratch, 0);
    }

    /**
     * Called by an event loop, with the message at {@link #FRAME_OFFSET} of the buffer. Returns false if the ring is
     * full.
     */
    public boolean frame(final long connectionId, final MutableDirectBuffer scratch, final int length)
    {
        return write(FRAME, connectionId, scratch, length);
    }

    /** Called by an event loop for a closed connection. Returns false if the ring is full. */
    public boolean closed(final long connectionId, final MutableDirectBuffer scratch)
    {
        return write(CLOSED, connectionId, scratch, 0);
    }

    private boolean write(
        final int type, final long connectionId, final MutableDirectBuffer scratch, final int length)
    {
        scratch.putLong(0, connectionId);
        final boolean isWritten = ring.write(type, scratch, 0, FRAME_OFFSET + length);
        if (ring.size() > ring.capacity() / WAKING_SHARE)
        {
            onWritten.run();
        }
        return isWritten;
    }

    private void dispatch(final int type, final DirectBuffer buffer, final int index, final int length)
    {
        final long connectionId = buffer.getLong(index);
        switch (type)
        {
            case OPENED ->
                listener.onOpened(connectionId, length > FRAME_OFFSET ? buffer.getLong(index + FRAME_OFFSET) : 0);
            case FRAME -> listener.onFrame(connectionId, buffer, index + FRAME_OFFSET, length - FRAME_OFFSET);
            case CLOSED -> listener.onClosed(connectionId);
            default -> throw new IllegalStateException("unknown message type " + type);
        }
    }
}
