package io.muster.session.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReadBufferTest
{
    private final ReadBuffer buffer = new ReadBuffer();

    @Test
    void shouldLendOneEmptyBufferToAllConnections()
    {
        final ByteBuf first = read().writeInt(7);
        first.release();

        assertSame(first, read());
        assertEquals(0, first.readableBytes());
    }

    @Test
    void shouldLeaveABufferToTheDecoderThatKeepsIt()
    {
        final ByteBuf kept = read().writeInt(7);

        assertNotSame(kept, read().writeInt(8));
        assertEquals(7, kept.readInt());
        assertTrue(kept.release());
    }

    private ByteBuf read()
    {
        return buffer.newHandle().allocate(UnpooledByteBufAllocator.DEFAULT);
    }
}
