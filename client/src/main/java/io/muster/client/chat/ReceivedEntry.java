package io.muster.client.chat;

import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.ChatPostedDecoder;
import io.muster.codecs.player.Messages.ChatRead;

import java.util.List;

/** An entry of a channel: a message, or the notice that the message {@code subject} was removed. */
record ReceivedEntry(long number, long timeMs, long accountId, long userId, long subject, short kind, String text)
{
    /** Returns the entry for a message of a blocked sender. */
    static ReceivedEntry hidden(final long number)
    {
        return new ReceivedEntry(number, 0, 0, 0, 0, (short)0, "");
    }

    static ReceivedEntry of(final ChatPostedDecoder it)
    {
        return new ReceivedEntry(
            it.number(), it.timeMs(), it.accountId(), it.userId(), it.subject(), it.kindRaw(), it.text());
    }

    static List<ReceivedEntry> allOf(final ChatRead page)
    {
        return page.entries().stream().map((it) -> new ReceivedEntry(it.number(), it.timeMs(), it.accountId(),
            it.userId(), it.subject(), it.kind().value(), it.text())).toList();
    }

    boolean isMessage()
    {
        return kind == ChatEntryKind.TEXT.value() || kind == ChatEntryKind.REMOVED.value();
    }

    ChatMessage toMessage(final ChatChannel channel, final long channelId)
    {
        return new ChatMessage(
            channel, channelId, number, timeMs, accountId, userId, subject, kind != ChatEntryKind.TEXT.value(), text);
    }
}
