package io.muster.master.engine.log;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.master.engine.slab.Hash64;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * A running hash over words and bytes, in order. Each step takes sixteen bytes: it multiplies to 128 bits and folds
 * them to 64.
 * <p>
 * Every input bit affects many output bits, so two differences cancel only by chance. The hash detects accidents, not
 * attacks: replicas trust each other.
 */
public final class Digest
{
    private static final long START = 0x6D75_7374_6572_2D31L;
    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    /** Mask of the schema version: the last two bytes of a message header. */
    private static final long VERSION = 0xFFFFL << Byte.SIZE * MessageHeaderDecoder.versionEncodingOffset();

    private final UnsafeBuffer small = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    private long value = START;

    /** Adds one word. */
    public void add(final long word)
    {
        value = step(value, word);
    }

    /** Adds bytes and their number. */
    public void add(final DirectBuffer buffer, final int offset, final int length)
    {
        add(buffer, offset, length, -1L);
    }

    /**
     * Adds a message without its schema version. The version depends on the build, not on the log, so replicas with two
     * builds still agree on equal messages.
     */
    public void addMessage(final DirectBuffer message, final int offset, final int length)
    {
        if (length >= 2 * Long.BYTES)
        {
            add(message, offset, length, ~VERSION);
        }
        else
        {
            small.putBytes(0, message, offset, length);
            small.putShort(MessageHeaderDecoder.versionEncodingOffset(), (short)0, LITTLE_ENDIAN);
            add(small, 0, length, -1L);
        }
    }

    private void add(final DirectBuffer buffer, final int offset, final int length, final long firstMask)
    {
        final int end = offset + length;
        long hash = step(value, length);
        int index = offset;
        if (index <= end - 2 * Long.BYTES)
        {
            hash = Hash64.fold(
                hash ^ buffer.getLong(index, LITTLE_ENDIAN) & firstMask,
                FACTOR ^ buffer.getLong(index + Long.BYTES, LITTLE_ENDIAN));
            index += 2 * Long.BYTES;
        }
        for (; index <= end - 2 * Long.BYTES; index += 2 * Long.BYTES)
        {
            hash = Hash64.fold(
                hash ^ buffer.getLong(index, LITTLE_ENDIAN),
                FACTOR ^ buffer.getLong(index + Long.BYTES, LITTLE_ENDIAN));
        }
        if (index <= end - Long.BYTES)
        {
            hash = step(hash, buffer.getLong(index, LITTLE_ENDIAN));
            index += Long.BYTES;
        }
        if (index < end)
        {
            hash = step(hash, lastWord(buffer, offset, index, end));
        }
        value = hash;
    }

    /** Returns the last one to seven bytes. Reading some of them twice is faster than reading each byte. */
    private static long lastWord(final DirectBuffer buffer, final int offset, final int index, final int end)
    {
        if (end - offset >= Long.BYTES)
        {
            return buffer.getLong(end - Long.BYTES, LITTLE_ENDIAN);
        }
        long word = 0;
        for (int i = index; i < end; i++)
        {
            word = word << Byte.SIZE | buffer.getByte(i) & 0xFF;
        }
        return word;
    }

    /** Returns the hash of everything added so far. */
    public long value()
    {
        return value;
    }

    /** Continues from the value of another digest. */
    public void restore(final long snapshotValue)
    {
        value = snapshotValue;
    }

    private static long step(final long hash, final long word)
    {
        return Hash64.fold(hash ^ word, FACTOR);
    }
}
