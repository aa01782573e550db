package io.muster.operations.find;

import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;

/** Converts the place at which a page of records ends to a short text, and back. A replica checks that it is valid. */
public final class Continuation
{
    private static final int BYTES = 5 * Long.BYTES;

    private Continuation()
    {
    }

    /** Returns the end of a page as letters, digits, {@code -} and {@code _}. */
    public static String textOf(final QueryReply page)
    {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(ByteBuffer.allocate(BYTES)
            .putLong(page.position()).putLong(page.epoch()).putLong(page.queryHash())
            .putLong(page.afterValue()).putLong(page.afterKey()).array());
    }

    /** Returns a reply without records after which a query can continue. @throws CodedException OPTION_INVALID. */
    public static QueryReply parse(final String text)
    {
        try
        {
            final ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
            if (bytes.remaining() == BYTES)
            {
                return new QueryReply(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong(),
                    bytes.getLong(), true, List.of(), null, RefusalCode.NONE, List.of());
            }
        }
        catch (final IllegalArgumentException ex)
        {
            // Reported below, like a text of another length.
        }
        throw new CodedException(ErrorCode.OPTION_INVALID, "'" + text + "' is not the end of a page");
    }
}
