package io.muster.world.chat;

import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.ChatTextEncoder;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The contents of one entry of a channel.
 *
 * @param accountId of the sender; 0 for a visitor and for the studio.
 * @param userId    of the sender; 0 for the studio.
 * @param subject   the recipient of a private message, the number that a REMOVAL names, or 0.
 */
public record ChatEntry(ChatEntryKind kind, long accountId, long userId, long subject, String text)
{
    /** Bytes of a text of the studio. */
    public static final int STUDIO_BYTES_MAX = ChatTextEncoder.lengthMaxValue();

    private static final int HEAD_BYTES = 1 + 3 * Long.BYTES;

    /** @throws IllegalArgumentException if the text is empty or too long. */
    public static ChatEntry ofStudio(final String text)
    {
        if (text.isEmpty() || text.getBytes(StandardCharsets.UTF_8).length > STUDIO_BYTES_MAX)
        {
            throw new IllegalArgumentException("a text has 1 to " + STUDIO_BYTES_MAX + " bytes of UTF-8");
        }
        return new ChatEntry(ChatEntryKind.TEXT, 0, 0, 0, text);
    }

    /** Decodes the contents of an entry of a list. */
    public static ChatEntry of(final byte[] stored)
    {
        final ByteBuffer head = ByteBuffer.wrap(stored);
        return new ChatEntry(ChatEntryKind.get(head.get()), head.getLong(), head.getLong(), head.getLong(),
            new String(stored, HEAD_BYTES, stored.length - HEAD_BYTES, StandardCharsets.UTF_8));
    }

    ChatEntry with(final String newText)
    {
        return new ChatEntry(kind, accountId, userId, subject, newText);
    }

    byte[] toBytes()
    {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEAD_BYTES + bytes.length)
            .put((byte)kind.value()).putLong(accountId).putLong(userId).putLong(subject).put(bytes).array();
    }
}
