package io.muster.client.chat;

import io.muster.codecs.RefusalCode;

/** Receives a joined channel, in {@code Client.poll}. */
@FunctionalInterface
public interface ChatListener
{
    /** Receives each message once, in the order of the numbers, including the player's own. */
    void onMessage(ChatMessage message);

    /** A moderator has deleted the text of an earlier message. */
    default void onRemoved(final ChatChannel channel, final long number)
    {
    }

    /** The player was away for so long that the channel no longer keeps some of the messages in between. */
    default void onMissed(final ChatChannel channel, final long count)
    {
    }

    /** The player no longer reads the channel, such as after leaving its party. Not called after {@code leave}. */
    default void onEnded(final ChatChannel channel, final RefusalCode code)
    {
    }
}
