package io.muster.client.chat;

import java.util.AbstractList;
import java.util.List;

/**
 * The messages of a {@link ChatPage}, with the server's count of unread messages. A further component of that released
 * record would break record patterns, so this list carries the count.
 */
final class CountedMessages extends AbstractList<ChatMessage>
{
    final long unread;

    private final List<ChatMessage> messages;

    CountedMessages(final List<ChatMessage> messages, final long unread)
    {
        this.messages = messages;
        this.unread = unread;
    }

    @Override
    public ChatMessage get(final int index)
    {
        return messages.get(index);
    }

    @Override
    public int size()
    {
        return messages.size();
    }
}
