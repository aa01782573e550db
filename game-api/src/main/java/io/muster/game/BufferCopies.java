package io.muster.game;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Copies bytes out of buffers that their owners reuse. */
final class BufferCopies
{
    private BufferCopies()
    {
    }

    static DirectBuffer of(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }
}
