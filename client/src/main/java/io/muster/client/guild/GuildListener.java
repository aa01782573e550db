package io.muster.client.guild;

import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildMemberState;

import java.util.Optional;

/** Receives the events about the guild of a player, in {@code Client.poll}. */
public interface GuildListener
{
    /**
     * The guild or the rank of the player has changed, or the player may have missed events, as after a lost
     * connection. Read the roster again.
     */
    default void onMembership(final Optional<Membership> membership)
    {
    }

    /** The guild of the player has changed. Transfers and documents appear in the audit trail only. */
    default void onChanged(final GuildChange change)
    {
    }

    /** A member has another state. */
    default void onMemberState(final long accountId, final GuildMemberState state)
    {
    }

    /**
     * The player is invited, or its invitation is withdrawn or its application rejected. After a lost connection only
     * the newest of these events arrives, so read {@link PlayerGuild#invitations} then.
     */
    default void onOffer(final long guildId, final String guildName, final GuildAction action, final long actorId)
    {
    }
}
