package io.muster.game.typed.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Stores longs and texts in slots. A text is its length in bytes, and then four bytes of UTF-8 in each slot. */
public final class Slots
{
    private Slots()
    {
    }

    public static void putLong(final long value, final int[] slots, final int at)
    {
        slots[at] = (int)value;
        slots[at + 1] = (int)(value >> Integer.SIZE);
    }

    public static long getLong(final int[] slots, final int at)
    {
        return (long)slots[at + 1] << Integer.SIZE | Integer.toUnsignedLong(slots[at]);
    }

    /** Writes at most so many bytes into slots that are zero, and returns the whole length. Allocates nothing. */
    public static int putText(final String text, final int[] slots, final int at, final int bytesMax)
    {
        return putText(text, text.length(), slots, at, bytesMax);
    }

    /** Writes the first chars of a text, as {@link #putText(String, int[], int, int)} does. */
    public static int putText(final String text, final int chars, final int[] slots, final int at, final int bytesMax)
    {
        int length = 0;
        for (int i = 0; i < chars; i += Character.charCount(text.codePointAt(i)))
        {
            final int point = pointAt(text, i);
            final int more = bytesOf(point) - 1;
            for (int left = more; left >= 0; left--, length++)
            {
                final int bits = more == 0 ? point :
                    left == more ? 0xFF80 >> more & 0xFF | point >> 6 * more : 0x80 | point >> 6 * left & 0x3F;
                if (length < bytesMax)
                {
                    slots[at + 1 + length / Integer.BYTES] |= bits << Byte.SIZE * (length % Integer.BYTES);
                }
            }
        }

        slots[at] = length;
        return length;
    }

    /** Returns the length in chars of the longest beginning of a text whose whole characters fit into some bytes. */
    public static int charsWithin(final String text, final int bytesMax)
    {
        int chars = 0;
        for (int left = bytesMax; chars < text.length() && bytesOf(pointAt(text, chars)) <= left;)
        {
            left -= bytesOf(pointAt(text, chars));
            chars += Character.charCount(text.codePointAt(chars));
        }

        return chars;
    }

    /** UTF-8 cannot encode half of a surrogate pair. */
    private static int pointAt(final String text, final int index)
    {
        final int point = text.codePointAt(index);
        return point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE ? '?' : point;
    }

    private static int bytesOf(final int point)
    {
        return point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x1_0000 ? 3 : 4;
    }

    public static String getText(final int[] slots, final int at)
    {
        return slots[at] == 0 ? "" : new String(bytesOf(slots, at), StandardCharsets.UTF_8);
    }

    static boolean isUtf8(final int[] slots, final int at)
    {
        return slots[at] == 0 || Arrays.equals(bytesOf(slots, at), getText(slots, at).getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] bytesOf(final int[] slots, final int at)
    {
        final byte[] bytes = new byte[slots[at]];
        for (int i = 0; i < bytes.length; i++)
        {
            bytes[i] = (byte)(slots[at + 1 + i / Integer.BYTES] >> Byte.SIZE * (i % Integer.BYTES));
        }

        return bytes;
    }
}
