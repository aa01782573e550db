package io.muster.master.engine.area;

import io.muster.master.engine.match.Matchmaking;
import io.muster.master.engine.party.Parties;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.seat.SeatRequests;

/** The other features with which areas and journeys work. */
public record AreaNeighbours(SeatAssigner seats, SeatRequests requests, Parties parties, Matchmaking matchmaking)
{
}
