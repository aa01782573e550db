package io.muster.client.party;

import io.muster.codecs.PartyChange;

/** Receives the changes of a player's party and invitations. Refusals and seats go to the player's own listener. */
public interface PartyListener
{
    /**
     * The player has joined a party, the party has changed, or the client has reconnected or restarted. A member that
     * was disconnected gets the latest state, and not each revision in between.
     */
    default void onChanged(final Party party, final PartyEvent event)
    {
    }

    /**
     * The player is no longer in its party.
     *
     * @param change {@code LEFT}, {@code KICKED}, {@code GONE} if the user is logged out or replaced, or {@code NONE}
     *               if the reason was lost.
     */
    default void onLeft(final long partyId, final PartyChange change)
    {
    }

    /** The player has a new invitation. */
    default void onInvited(final PartyInvitation invitation)
    {
    }

    /** An invitation was answered or withdrawn, or has expired. */
    default void onInvitationEnded(final PartyInvitation invitation)
    {
    }

    /** A request was applied. The calls for its effects came before. */
    default void onApplied(final long requestSeq)
    {
    }
}
