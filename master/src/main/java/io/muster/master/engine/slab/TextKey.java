package io.muster.master.engine.slab;

import org.agrona.DirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Converts text to the words in which records store it: eight bytes each, the last padded with zeros. */
public final class TextKey
{
    private TextKey()
    {
    }

    /**
     * Returns a word of a text, or 0 behind its end. It may read up to eight bytes of the buffer before a short text.
     *
     * @param at offset of the word in the text, a multiple of 8.
     */
    public static long word(final DirectBuffer text, final int offset, final int length, final int at)
    {
        if (offset + length < Long.BYTES)
        {
            return at == 0 ? shortWord(text, offset, length) : 0;
        }
        // The load ends with the text at the latest. A branch on the length would be unpredictable.
        final int from = Math.min(at, length - Long.BYTES);
        final long isInText = at - length >> Integer.SIZE - 1;
        return text.getLong(offset + from, LITTLE_ENDIAN) >>> (at - from) * Byte.SIZE & isInText;
    }

    private static long shortWord(final DirectBuffer text, final int offset, final int length)
    {
        long word = 0;
        for (int i = length - 1; i >= 0; i--)
        {
            word = word << Byte.SIZE | text.getByte(offset + i) & 0xFF;
        }
        return word;
    }
}
