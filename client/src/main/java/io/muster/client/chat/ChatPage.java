package io.muster.client.chat;

import java.util.List;

/**
 * A page of the history of a channel.
 *
 * @param messages the newest first.
 * @param before   the argument that reads the next older page.
 * @param hasMore  true if there may be older messages.
 * @param last     the highest number of the channel.
 * @param readMark the number up to which the account has read its inbox or its notifications; otherwise 0.
 * @param unread   of the inbox or the notifications, the messages above the read mark, without removed messages and
 *                 those of blocked senders. Otherwise the count of numbers.
 */
public record ChatPage(List<ChatMessage> messages, long before, boolean hasMore, long last, long readMark, long unread)
{
    /** Creates a page in which each number above the read mark is an unread message. */
    public ChatPage(
        final List<ChatMessage> messages, final long before, final boolean hasMore, final long last,
        final long readMark)
    {
        this(messages, before, hasMore, last, readMark, last - readMark);
    }
}
