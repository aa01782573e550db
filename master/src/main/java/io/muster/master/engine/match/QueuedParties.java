package io.muster.master.engine.match;

import io.muster.codecs.RefusalCode;

/** The parties of the master, as matchmaking sees them. Parties depend on matchmaking, so they implement this seam. */
public interface QueuedParties
{
    /** Returns the party of a user if that party has a ticket, or 0. */
    long queuedPartyOf(int user);

    /** Returns the number of members of a party, or 0 if there is no such party. */
    int sizeOf(long partyId);

    /** The ticket of a user has ended without a seat, and the user was notified. */
    void onTicketEnded(int user, RefusalCode code);
}
