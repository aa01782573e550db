package io.muster.node.text;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Recognises the encoding of a text by its bytes. */
final class Encodings
{
    static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    private static final int SAMPLE_BYTES = 1024;
    private static final String HIGH = "[\\x80-\\xFF]";
    /** Symbols of Windows-1252 that are letters in other code pages: within a word they reveal such a page. */
    private static final String SYMBOL =
        "[\\x80\\x82\\x84\\x95\\xA2\\xA3\\xA5\\xA7\\xA9\\xB1\\xB3\\xB6\\xB9\\xBC-\\xBE\\xD7\\xF7]";
    /** Matches Latin-1 characters that stand for bytes. The last alternative is a character of UTF-8. */
    private static final Pattern NOT_WESTERN = Pattern.compile(
        "[\\x81\\x83\\x86-\\x8B\\x8D-\\x90\\x98\\x9A\\x9B\\x9D-\\x9F\\xA4\\xA6\\xA8\\xAC\\xAF\\xB8]" +
        "|(?<=[A-Za-z])" + SYMBOL + "{1,3}[A-Za-z]" +
        "|" + HIGH + "{4}|[\\xC0-\\xFF]{3}" +
        "|(?<=[^A-Za-z])[\\xB0-\\xFF][\\xA1-\\xFF][^A-Za-z]" +
        "|[\\xC2-\\xC5\\xD0\\xD1][\\x80-\\xBF]|[\\xE0-\\xF4][\\x80-\\xBF]{2}");

    private Encodings()
    {
    }

    /** Returns the encoding that a byte order mark or the zeros of UTF-16 reveal, or {@code null}. */
    static Charset ofStart(final byte[] start)
    {
        final String hex = HexFormat.of().formatHex(start, 0, Math.min(start.length, Integer.BYTES));
        if (hex.equals("fffe0000") || hex.equals("0000feff"))
        {
            return Charset.forName("UTF-32");
        }
        if (hex.startsWith("fffe") || hex.startsWith("feff"))
        {
            return StandardCharsets.UTF_16;
        }
        return hex.startsWith("efbbbf") ? StandardCharsets.UTF_8 : ofZeros(start);
    }

    /** In UTF-16, each ASCII character has a zero byte, always on the same side. Text in other encodings has none. */
    private static Charset ofZeros(final byte[] start)
    {
        final int length = Math.min(start.length, SAMPLE_BYTES);
        final int[] zeros = new int[2];
        for (int i = 0; i < length; i++)
        {
            zeros[i % 2] += start[i] == 0 ? 1 : 0;
        }
        final int more = Math.max(zeros[0], zeros[1]);
        if (more < Math.max(2, length / 16) || more < 4 * Math.min(zeros[0], zeros[1]))
        {
            return null;
        }
        return zeros[0] > zeros[1] ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    /**
     * True if bytes that are not UTF-8 are Windows-1252. Every byte is valid in some code page, so only the shape of
     * the text can tell: Western European words have a few accents among ASCII letters, while Cyrillic, Greek and East
     * Asian words are runs of high bytes. A file that also has characters of UTF-8 was saved in two encodings.
     */
    static boolean isWestern(final ByteBuffer bytes)
    {
        return !NOT_WESTERN.matcher(StandardCharsets.ISO_8859_1.decode(bytes.duplicate())).find();
    }
}
