package io.muster.client.party;

/**
 * A member of a party.
 *
 * @param accountId 0 for a visitor.
 * @param isAway    true while the member has no connection. It stays in the party for the grace time.
 */
public record PartyMember(long userId, long accountId, String name, boolean isReady, boolean isAway)
{
}
