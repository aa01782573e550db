package io.muster.client.chat;

/**
 * A message of a channel.
 *
 * @param channelId   identifies the channel in the cluster, as a report does.
 * @param number      the place in the channel, the same for all readers. A reader does not see every number.
 * @param timeMs      the epoch time at which the message was stored.
 * @param accountId   of the sender; 0 for a visitor and for the studio.
 * @param userId      of the sender; 0 for the studio.
 * @param recipientId the account to which a private message was sent; otherwise 0.
 * @param isRemoved   true if a moderator has deleted the text, which is then empty.
 */
public record ChatMessage(
    ChatChannel channel,
    long channelId,
    long number,
    long timeMs,
    long accountId,
    long userId,
    long recipientId,
    boolean isRemoved,
    String text)
{
    /** Returns the text for display: without controls of direction, and isolated from the text around it. */
    public String isolatedText()
    {
        return '\u2068' + text.replaceAll("[\\u202A-\\u202E\\u2066-\\u2069]", "") + '\u2069';
    }
}
