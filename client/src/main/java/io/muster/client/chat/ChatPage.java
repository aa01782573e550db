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
 * @param unread   the count of numbers above the read mark. In the inbox and the notifications, removed messages and
 *                 those of blocked senders do not count.
 */
public record ChatPage(List<ChatMessage> messages, long before, boolean hasMore, long last, long readMark, long unread)
{
}
