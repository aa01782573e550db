package io.muster.client.ticket;

import io.muster.codecs.Keyword;
import io.muster.codecs.SubmitTicketEncoder;
import io.muster.codecs.match.PlayerAttributes;

import java.util.List;

/**
 * A request for a match.
 *
 * @param id above 0, chosen by the player. The same id again is the same ticket.
 * @param queues 1 to 4 names. The first match in any of them ends the ticket in all.
 * @param party the user ids of up to 16 members, this player included; empty for a solo ticket. Each member submits a
 *     ticket with the same users and its own attributes.
 */
public record TicketRequest(long id, List<String> queues, List<Long> party, PlayerAttributes attributes)
{
    /** @throws IllegalArgumentException if a limit is exceeded, or a name is no keyword. */
    public TicketRequest
    {
        if (id <= 0 || queues.isEmpty() || queues.size() > SubmitTicketEncoder.QueuesEncoder.countMaxValue() ||
            !queues.stream().allMatch(Keyword::isKeyword) ||
            party.size() > SubmitTicketEncoder.PartyEncoder.countMaxValue())
        {
            throw new IllegalArgumentException(
                "a ticket has an id above 0, 1 to 4 queues of up to 12 characters, and up to 16 players");
        }
        queues = List.copyOf(queues);
        party = List.copyOf(party);
    }

    /** A solo ticket for one queue. */
    public TicketRequest(final long id, final String queue, final PlayerAttributes attributes)
    {
        this(id, List.of(queue), List.of(), attributes);
    }
}
