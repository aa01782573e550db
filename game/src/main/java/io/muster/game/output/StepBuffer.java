package io.muster.game.output;

import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * The part of a stream of steps that is still needed: by a primary until its standby has received it, by a standby
 * until it has applied it. The stream consists of messages, each after its length. A position counts all bytes so far.
 */
public final class StepBuffer
{
    /** The length that precedes each message. */
    public static final int PREFIX_BYTES = Integer.BYTES;

    /** A buffer that has grown beyond this size, as for a seed, is freed when it is empty. */
    private static final int IDLE_BYTES_MAX = 64 * 1024;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();

    /** The position of index 0. */
    private long base;
    private int head;
    private int tail;

    /** Returns the bytes. The buffer may be another one after {@link #removeUpTo}. */
    public MutableDirectBuffer buffer()
    {
        return buffer;
    }

    /** Returns the header encoder for the next message. */
    public MessageHeaderEncoder header()
    {
        return header;
    }

    /** Returns the index at which the next message is to be encoded. {@link #commit} follows. */
    public int next()
    {
        return tail + PREFIX_BYTES;
    }

    /** Appends the message that was encoded. @param limit the index after it. */
    public void commit(final int limit)
    {
        buffer.putInt(tail, limit - next(), ByteOrder.LITTLE_ENDIAN);
        tail = limit;
    }

    /** Appends a message. */
    public void append(final DirectBuffer message, final int offset, final int length)
    {
        buffer.putBytes(next(), message, offset, length);
        commit(next() + length);
    }

    /** Appends bytes of the stream, which may end within a message. */
    public void appendBytes(final DirectBuffer bytes, final int offset, final int length)
    {
        buffer.putBytes(tail, bytes, offset, length);
        tail += length;
    }

    /** Returns the length of the first message, or -1 if it is not complete yet. */
    public int firstLength()
    {
        final int length = size() < PREFIX_BYTES ? -1 : buffer.getInt(head, ByteOrder.LITTLE_ENDIAN);
        return length <= size() - PREFIX_BYTES ? length : -1;
    }

    /** Removes the bytes before a position. */
    public void removeUpTo(final long position)
    {
        head = indexOf(position);
        if (head == tail && buffer.capacity() > IDLE_BYTES_MAX)
        {
            buffer = new ExpandableArrayBuffer();
        }
        else if (head != tail && head < buffer.capacity() / 2)
        {
            return;
        }
        System.arraycopy(buffer.byteArray(), size() == 0 ? 0 : head, buffer.byteArray(), 0, size());
        base += head;
        tail -= head;
        head = 0;
    }

    public int indexOf(final long position)
    {
        return (int)(position - base);
    }

    /** Returns the position of the first byte here. */
    public long start()
    {
        return base + head;
    }

    /** Returns the position after the last byte. */
    public long end()
    {
        return base + tail;
    }

    public int size()
    {
        return tail - head;
    }
}
