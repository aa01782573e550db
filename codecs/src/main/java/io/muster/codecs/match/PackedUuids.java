package io.muster.codecs.match;

import io.muster.codecs.ValueKind;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The short form of the UUIDs in a list of a ticket. As a value of its own a UUID takes 46 bytes, so 20 would not fit
 * a ticket. A packed value has a first byte for the spelling, and then 16 bytes for each UUID. No UTF-8 text starts
 * with such a byte.
 */
public final class PackedUuids
{
    private static final int MARK = 0xF8;
    private static final int UPPER_CASE = 1;
    private static final int WITHOUT_DASHES = 2;
    private static final int UUID_BYTES = 16;
    private static final int UUID_CHARS = 36;
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}" +
        "|\\p{XDigit}{32}");

    private final byte[] chars = new byte[UUID_CHARS];
    private final UnsafeBuffer text = new UnsafeBuffer(chars);

    /** Returns the values for a list of texts. UUIDs that follow each other in one spelling share a value. */
    static List<byte[]> pack(final Collection<String> texts)
    {
        final List<ByteArrayOutputStream> values = new ArrayList<>();
        int previous = 0;
        for (final String text : texts)
        {
            final int mark = markOf(text);
            if (mark == 0 || mark != previous)
            {
                values.add(new ByteArrayOutputStream());
                values.get(values.size() - 1)
                    .writeBytes(mark == 0 ? text.getBytes(StandardCharsets.UTF_8) : new byte[]{ (byte)mark });
            }
            if (mark != 0)
            {
                values.get(values.size() - 1).writeBytes(HexFormat.of().parseHex(text.replace("-", "")));
            }
            previous = mark;
        }
        return values.stream().map(ByteArrayOutputStream::toByteArray).toList();
    }

    /** Returns 0 for a text that would not be restored exactly. */
    private static int markOf(final String text)
    {
        final boolean isLower = text.equals(text.toLowerCase(Locale.ROOT));
        return !UUID.matcher(text).matches() || !isLower && !text.equals(text.toUpperCase(Locale.ROOT)) ? 0 :
            MARK | (isLower ? 0 : UPPER_CASE) | (text.length() == UUID_CHARS ? 0 : WITHOUT_DASHES);
    }

    /** True if the values of an attribute of a kind may be packed. */
    public static boolean mayOccurIn(final ValueKind kind)
    {
        return kind == ValueKind.PACKED_STRING_LIST || kind == ValueKind.BLOCKED_PLAYERS;
    }

    /** Returns the number of UUIDs in the text of a value; 0 for an ordinary text. */
    public static int count(final DirectBuffer value)
    {
        return value.capacity() % UUID_BYTES == 1 &&
            (value.getByte(0) & 0xFF & ~(UPPER_CASE | WITHOUT_DASHES)) == MARK ? value.capacity() / UUID_BYTES : 0;
    }

    /** Returns the text of a UUID of a value, until the next call. Allocates nothing. */
    public DirectBuffer unpack(final DirectBuffer value, final int index)
    {
        final String digits = (value.getByte(0) & UPPER_CASE) == 0 ? "0123456789abcdef" : "0123456789ABCDEF";
        int length = 0;
        for (int i = 0; i < UUID_BYTES; i++)
        {
            if ((value.getByte(0) & WITHOUT_DASHES) == 0 && (i == 4 || i == 6 || i == 8 || i == 10))
            {
                chars[length++] = '-';
            }
            final int pair = value.getByte(1 + index * UUID_BYTES + i);
            chars[length++] = (byte)digits.charAt(pair >> 4 & 0xF);
            chars[length++] = (byte)digits.charAt(pair & 0xF);
        }
        text.wrap(chars, 0, length);
        return text;
    }
}
