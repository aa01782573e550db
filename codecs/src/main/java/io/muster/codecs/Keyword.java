package io.muster.codecs;

import org.agrona.MutableDirectBuffer;

/**
 * Encodes a word of 1 to 12 characters from {@code a-z 0-9 - _ .} as one number in base 40, most significant character
 * first. Records store and compare words as they do numbers. 0 is no word.
 */
public final class Keyword
{
    /** No word. */
    public static final long NONE = 0;

    /** Maximum length of a word; 40 to the power of 12 is just below 2 to the power of 64. */
    public static final int LENGTH_MAX = 12;

    private static final int BASE = 40;

    /** Characters by digit. No word contains the digit 0, so a word never equals a longer one with zeros at its end. */
    private static final String CHARACTERS = "\0-.0123456789_abcdefghijklmnopqrstuvwxyz";

    private static final byte[] DIGITS = new byte[128];

    static
    {
        for (int digit = 1; digit < BASE; digit++)
        {
            DIGITS[CHARACTERS.charAt(digit)] = (byte)digit;
        }
    }

    private Keyword()
    {
    }

    /** True if the text is a valid word. */
    public static boolean isKeyword(final CharSequence text)
    {
        for (int i = 0; i < text.length(); i++)
        {
            if (text.charAt(i) >= DIGITS.length || DIGITS[text.charAt(i)] == 0)
            {
                return false;
            }
        }
        return text.length() > 0 && text.length() <= LENGTH_MAX;
    }

    /** True if the number is a valid word; {@link #NONE} is not. */
    public static boolean isKeyword(final long number)
    {
        long rest = number;
        for (int i = 0; i < LENGTH_MAX && rest != 0; i++)
        {
            if (Long.remainderUnsigned(rest, BASE) == 0)
            {
                return false;
            }
            rest = Long.divideUnsigned(rest, BASE);
        }
        return rest == 0 && number != NONE;
    }

    /**
     * Returns the number of a word.
     *
     * @throws IllegalArgumentException if the word is empty, too long, or has other characters.
     */
    public static long of(final CharSequence text)
    {
        if (!isKeyword(text))
        {
            throw new IllegalArgumentException("a keyword is 1 to 12 of a-z 0-9 - _ . and not '" + text + "'");
        }
        long number = 0;
        for (int i = 0; i < text.length(); i++)
        {
            number = number * BASE + DIGITS[text.charAt(i)];
        }
        return number;
    }

    /**
     * Writes the word of a number as ASCII, and returns its length. Allocates nothing.
     *
     * @param number a valid word, see {@link #isKeyword(long)}.
     */
    public static int put(final MutableDirectBuffer into, final int index, final long number)
    {
        int length = 0;
        for (long rest = number; rest != 0; rest = Long.divideUnsigned(rest, BASE))
        {
            length++;
        }
        long rest = number;
        for (int i = length - 1; i >= 0; i--)
        {
            into.putByte(index + i, (byte)CHARACTERS.charAt((int)Long.remainderUnsigned(rest, BASE)));
            rest = Long.divideUnsigned(rest, BASE);
        }
        return length;
    }

    /**
     * Returns the word of a number, or an empty text for {@link #NONE}.
     *
     * @throws IllegalArgumentException if the number is neither a word nor {@code NONE}.
     */
    public static String text(final long number)
    {
        if (number != NONE && !isKeyword(number))
        {
            throw new IllegalArgumentException(Long.toUnsignedString(number) + " is not a keyword");
        }
        final StringBuilder text = new StringBuilder(LENGTH_MAX);
        for (long rest = number; rest != 0; rest = Long.divideUnsigned(rest, BASE))
        {
            text.append(CHARACTERS.charAt((int)Long.remainderUnsigned(rest, BASE)));
        }
        return text.reverse().toString();
    }
}
