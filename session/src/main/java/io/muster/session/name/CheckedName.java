package io.muster.session.name;

import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The result of a check.
 *
 * @param refusal NONE if the name is valid; otherwise text and folded are empty.
 * @param text    the cleaned name, which others see.
 * @param folded  the text without differences of case. Names with the same folded text are the same name.
 * @param keyHigh first 8 bytes of the SHA-256 of the folded text.
 * @param keyLow  the next 8 bytes.
 */
public record CheckedName(RefusalCode refusal, String text, String folded, long keyHigh, long keyLow)
{
    /** The name of a user that a key proves. */
    public static final CheckedName NONE = refused(RefusalCode.NONE);

    static CheckedName refused(final RefusalCode refusal)
    {
        return new CheckedName(refusal, "", "", 0, 0);
    }

    static CheckedName valid(final String text, final String folded)
    {
        try
        {
            final UnsafeBuffer digest = new UnsafeBuffer(
                MessageDigest.getInstance("SHA-256").digest(folded.getBytes(StandardCharsets.UTF_8)));
            return new CheckedName(RefusalCode.NONE, text, folded,
                digest.getLong(0, LITTLE_ENDIAN), digest.getLong(Long.BYTES, LITTLE_ENDIAN));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new CodedException(ErrorCode.BUG, "this JVM has no SHA-256: " + ex.getMessage(), ex);
        }
    }
}
