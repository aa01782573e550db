package io.muster.session.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

class OutgoingBuffersTest
{
    private final OutgoingBuffers buffers = new OutgoingBuffers();

    @Test
    void shouldHandOutAReleasedBufferAgainWithoutItsMessages()
    {
        final ByteBuf first = takeWith(100);
        buffers.release(first);

        assertSame(first, takeWith(3));
        assertEquals(3, first.readableBytes());
    }

    @Test
    void shouldFreeABufferThatHasGrown()
    {
        final ByteBuf grown = takeWith(2_000);
        buffers.release(grown);

        assertEquals(0, grown.refCnt());
        assertNotSame(grown, takeWith(3));
    }

    private ByteBuf takeWith(final int bytes)
    {
        final ByteBuf outgoing = buffers.take(UnpooledByteBufAllocator.DEFAULT);
        buffers.append(outgoing, new UnsafeBuffer(new byte[bytes]), 0, bytes);
        return outgoing;
    }
}
