package io.muster.client.chat;

import io.muster.codecs.ChatKind;
import io.muster.codecs.GivenNameStringEncoder;

import java.nio.charset.StandardCharsets;

/**
 * A channel of chat. Use the constants and the static methods.
 *
 * @param id   of the guild, party or instance; otherwise 0.
 * @param name of a named channel; otherwise empty.
 */
public record ChatChannel(ChatKind kind, long id, String name)
{
    /** The private messages to the player's account. It has a read mark. */
    public static final ChatChannel INBOX = new ChatChannel(ChatKind.INBOX, 0, "");
    /** The private messages that the player's account has sent. */
    public static final ChatChannel SENT = new ChatChannel(ChatKind.SENT, 0, "");
    /** The studio's messages to the player's account. It has a read mark. */
    public static final ChatChannel NOTIFICATIONS = new ChatChannel(ChatKind.NOTIFICATIONS, 0, "");
    /** The studio's messages to all players. */
    public static final ChatChannel ANNOUNCEMENTS = new ChatChannel(ChatKind.ANNOUNCEMENTS, 0, "");

    /** Returns a channel that is open to all players. Its name follows the rules for their names, and ignores case. */
    public static ChatChannel named(final String name)
    {
        return new ChatChannel(ChatKind.NAMED, 0, name);
    }

    public static ChatChannel guild(final long guildId)
    {
        return new ChatChannel(ChatKind.GUILD, guildId, "");
    }

    public static ChatChannel party(final long partyId)
    {
        return new ChatChannel(ChatKind.PARTY, partyId, "");
    }

    public static ChatChannel instance(final long instanceId)
    {
        return new ChatChannel(ChatKind.INSTANCE, instanceId, "");
    }

    boolean hasReadMark()
    {
        return kind == ChatKind.INBOX || kind == ChatKind.NOTIFICATIONS;
    }

    boolean isNameTooLong()
    {
        return name.getBytes(StandardCharsets.UTF_8).length > GivenNameStringEncoder.lengthMaxValue();
    }
}
