package io.muster.game.output;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * A queue of bytes in one pooled buffer, which grows with its content and is held only while the queue is not empty.
 * Positions count all bytes that were ever appended, and may overflow.
 */
final class PooledQueue
{
    private final BufferPool pool;

    private UnsafeBuffer buffer;
    /** The position of the buffer's first byte. */
    private int origin;
    private int head;
    private int tail;

    PooledQueue(final BufferPool pool)
    {
        this.pool = pool;
    }

    /** Adds room at the tail. Returns false if that needs a larger buffer, and the node has no memory left. */
    boolean append(final int length)
    {
        if (buffer == null)
        {
            buffer = pool.acquire(length);
            origin = head;
        }
        else if (indexOf(tail) + length > buffer.capacity())
        {
            // Compacting a buffer that is at most half full moves each byte at most once for each byte appended.
            final boolean isTooSmall = bytes() + length > buffer.capacity() / 2;
            if (isTooSmall && pool.budget().isExhausted())
            {
                return false;
            }
            moveTo(isTooSmall ? pool.acquire(Math.max(buffer.capacity() + 1, bytes() + length)) : buffer);
        }
        tail += length;
        return true;
    }

    /** Removes bytes at the head. */
    void remove(final int length)
    {
        head += length;
        if (head == tail)
        {
            pool.release(buffer);
            buffer = null;
        }
    }

    /** Removes bytes at a position. Later bytes move there. A mostly empty buffer is replaced by a smaller one. */
    void cut(final int position, final int length)
    {
        buffer.putBytes(indexOf(position), buffer, indexOf(position + length), tail - position - length);
        tail -= length;
        remove(0);
        if (buffer != null && buffer.capacity() > BufferPool.SMALLEST && bytes() < buffer.capacity() / 4)
        {
            moveTo(pool.acquire(bytes()));
        }
    }

    int head()
    {
        return head;
    }

    int tail()
    {
        return tail;
    }

    int bytes()
    {
        return tail - head;
    }

    UnsafeBuffer buffer()
    {
        return buffer;
    }

    /** Returns the index of a position in {@link #buffer}, until the next {@link #append}. */
    int indexOf(final int position)
    {
        return position - origin;
    }

    int intAt(final int position)
    {
        return buffer.getInt(indexOf(position));
    }

    private void moveTo(final UnsafeBuffer target)
    {
        final UnsafeBuffer source = buffer;
        target.putBytes(0, source, indexOf(head), bytes());
        origin = head;
        buffer = target;
        if (source != target)
        {
            pool.release(source);
        }
    }
}
