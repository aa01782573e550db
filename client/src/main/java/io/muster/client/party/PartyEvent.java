package io.muster.client.party;

import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;

/**
 * The latest change of a party.
 *
 * @param userId the user that the change concerns, or 0.
 * @param code   the reason for {@code TICKET_ENDED} and {@code SEATS_REFUSED}; otherwise {@code NONE}.
 */
public record PartyEvent(PartyChange change, long userId, RefusalCode code)
{
}
