package io.muster.codecs.world;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.Normalizer;
import java.util.Locale;

/**
 * The number by which the master and the world nodes compare the names of players: the first 16 bytes of the SHA-256
 * of the folded name. Accounts store it, so the rule never changes.
 */
public record NameKey(long high, long low)
{
    private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    private static final int ZERO_WIDTH_JOINER = 0x200D;

    /** Returns the key of a result of {@link #fold}. */
    public static NameKey ofFolded(final String folded)
    {
        try
        {
            final ByteBuffer digest = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256")
                .digest(folded.getBytes(StandardCharsets.UTF_8))).order(ByteOrder.LITTLE_ENDIAN);
            return new NameKey(digest.getLong(), digest.getLong());
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("this JVM has no SHA-256", ex);
        }
    }

    /** Removes differences of case, and joiners, as NFKC_Casefold of Unicode does. */
    public static String fold(final String text)
    {
        final StringBuilder folded = new StringBuilder();
        text.codePoints().filter((it) -> it != ZERO_WIDTH_NON_JOINER && it != ZERO_WIDTH_JOINER)
            .forEach((it) -> folded.append(foldedCase(it)));
        return Normalizer.normalize(folded, Normalizer.Form.NFKC);
    }

    /** Lower case alone would keep the sharp s apart from ss. The dotless i is no i, although its upper case is I. */
    private static String foldedCase(final int character)
    {
        final String text = Character.toString(character);
        return character == '\u0131' ? text :
            text.toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    }
}
