package io.muster.client.party;

/**
 * An open invitation to a party.
 *
 * @param leaderAccountId 0 for a visitor.
 * @param expiresInMs     the time that was left when the master sent the invitation.
 */
public record PartyInvitation(long partyId, long leaderId, long leaderAccountId, String leaderName, int expiresInMs)
{
}
