package io.muster.failover.simulation.party;

import io.muster.client.ticket.TicketRequest;

/** The facet of a player that submits its part of a party's ticket. Only worlds with matchmaking have one. */
public interface MemberTickets
{
    /** Submits the part. Returns false if the simulated rules cannot match these players. */
    boolean submitForParty(TicketRequest request);
}
