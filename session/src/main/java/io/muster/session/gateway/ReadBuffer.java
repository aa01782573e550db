package io.muster.session.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.ReferenceCountUtil;

/**
 * The buffer into which an event loop reads all its sockets, which saves a way through Netty's pool for each input. If
 * a decoder keeps the buffer, as for an incomplete frame, the loop takes a new one. Owned by the thread of the loop.
 */
final class ReadBuffer extends DefaultMaxMessagesRecvByteBufAllocator
{
    private static final int READ_BYTES = 2 * 1024;

    /** Maximum number of reads from one connection before the event loop serves the others. */
    private static final int READS_MAX = 16;

    private ByteBuf shared;

    ReadBuffer()
    {
        super(READS_MAX);
    }

    @Override
    public ExtendedHandle newHandle()
    {
        return new MaxMessageHandle()
        {
            @Override
            public int guess()
            {
                return READ_BYTES;
            }

            @Override
            public ByteBuf allocate(final ByteBufAllocator allocator)
            {
                return lend(allocator);
            }
        };
    }

    /** Gives up the reference of this object. */
    void free()
    {
        ReferenceCountUtil.release(shared);
        shared = null;
    }

    /** Returns an empty buffer with one reference for the pipeline, and one for this object. */
    private ByteBuf lend(final ByteBufAllocator allocator)
    {
        if (shared != null && shared.refCnt() > 1)
        {
            free();
        }
        if (shared == null)
        {
            shared = allocator.ioBuffer(READ_BYTES, READ_BYTES);
        }
        return shared.clear().retain();
    }
}
