package io.muster.session.match;

/** The facts about a user's tickets that the master has reported. */
final class TicketFacts
{
    /** Tickets with a lower event number have ended. */
    long epoch;
    long ratingKey;
    /** Has 16 bits, since each connection has such an object. */
    char clientTag;
    /** The match whose seat the user waits for, or 0. */
    long matchId;
    /** The last match that gave it a seat on this connection, or 0. */
    long lastMatchId;
    /** True if the latest seat of the user is in an area that allows tickets. */
    boolean keepsTicket;

    void change(final long newEpoch, final long newMatchId)
    {
        lastMatchId = newEpoch > epoch && matchId != 0 ? matchId : lastMatchId;
        epoch = Math.max(epoch, newEpoch);
        matchId = newMatchId;
    }

    void clear()
    {
        epoch = 0;
        matchId = 0;
        lastMatchId = 0;
    }
}
