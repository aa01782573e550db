package io.muster.node.playername;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;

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
        final NameKey key = NameKey.ofFolded(folded);
        return new CheckedName(RefusalCode.NONE, text, folded, key.high(), key.low());
    }
}
