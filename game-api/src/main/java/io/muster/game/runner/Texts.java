package io.muster.game.runner;

import java.nio.charset.StandardCharsets;

/** Fits texts of a game into messages. They may quote a player, so a long text must not end the instance. */
final class Texts
{
    private Texts()
    {
    }

    /** Returns the longest beginning of a text that has whole characters, and at most so many bytes in UTF-8. */
    static String cut(final String text, final int bytesMax)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, bytesMax);
        while (length < bytes.length && isContinuation(bytes[length]))
        {
            length--;
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    private static boolean isContinuation(final byte utf8)
    {
        return (utf8 & 0xC0) == 0x80;
    }
}
