package io.muster.session.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;

/**
 * The buffers in which the connections of one event loop collect their messages. Most are emptied by the next write, so
 * the loop keeps a few, which costs much less than a way through Netty's pool. Owned by the thread of the loop.
 */
final class OutgoingBuffers
{
    private static final int BUFFER_BYTES = 1024;

    /** Further empty buffers return to the pool, and so do buffers that have grown. */
    private static final int SPARES_MAX = 256;

    private final ArrayDeque<ByteBuf> spares = new ArrayDeque<>(SPARES_MAX);
    private final byte[] copy = new byte[Framing.MESSAGE_BYTES_MAX];

    /** Returns an empty buffer. @throws OutOfMemoryError if there is no memory for it. */
    ByteBuf take(final ByteBufAllocator allocator)
    {
        return spares.isEmpty() ? allocator.directBuffer(BUFFER_BYTES) : spares.pop();
    }

    /** Appends a message without a header. @throws OutOfMemoryError if the buffer cannot grow. */
    void append(final ByteBuf outgoing, final DirectBuffer message, final int offset, final int length)
    {
        message.getBytes(offset, copy, 0, length);
        outgoing.writeBytes(copy, 0, length);
    }

    /** Takes back a buffer that Netty has not received. */
    void release(final ByteBuf outgoing)
    {
        if (outgoing.capacity() == BUFFER_BYTES && spares.size() < SPARES_MAX)
        {
            spares.push(outgoing.clear());
        }
        else
        {
            outgoing.release();
        }
    }

    /** Returns the spare buffers to the pool. */
    void free()
    {
        spares.forEach(ByteBuf::release);
        spares.clear();
    }
}
