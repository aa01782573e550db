package io.muster.game.typed;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.UnsafeBufferPosition;
import org.agrona.concurrent.status.UnsafeBufferStatusIndicator;

/** Keeps an {@link UnsafeBuffer} as a view of its array, from feature level 7 on. */
final class Buffers
{
    private Buffers()
    {
    }

    /** A buffer without an array has the parts of its copy, so that a standby writes the same snapshot. */
    static Object[] partsOf(final UnsafeBuffer buffer)
    {
        if (buffer.byteArray() != null)
        {
            return new Object[]{ buffer.byteArray(), buffer.wrapAdjustment(), buffer.capacity() };
        }

        final byte[] bytes = new byte[buffer.capacity()];
        buffer.getBytes(0, bytes);
        return new Object[]{ bytes, 0, bytes.length };
    }

    static UnsafeBuffer of(final Object[] parts)
    {
        return new UnsafeBuffer((byte[])parts[0], (Integer)parts[1], (Integer)parts[2]);
    }

    /** True for a buffer whose copy lacks the ByteBuffer or the native memory behind it. */
    static boolean losesItsMemory(final Object value)
    {
        return value instanceof UnsafeBuffer buffer &&
            (buffer.byteBuffer() != null || buffer.byteArray() == null && buffer.capacity() > 0);
    }

    /** True for an object of Agrona whose copy would use the native address of another process. */
    static boolean hasNativeAddress(final Object value)
    {
        return (value instanceof AtomicCounter || value instanceof UnsafeBufferPosition ||
            value instanceof UnsafeBufferStatusIndicator) && JdkFields.get(value, "byteArray") == null;
    }
}
