package io.muster.game.store;

import io.muster.codecs.seat.RoomLimits;
import io.muster.game.Player;

/**
 * The contents of an OfferSeat.
 *
 * @param player   with the id of its account.
 * @param eventSeq of the last mailbox message of the player before the offer.
 * @param fence    0 for a visitor.
 */
public record SeatOffer(int seat, Player player, long eventSeq, long fence, Journey journey)
{
    /** Creates the offer of a player that is in no group. */
    public SeatOffer(final int seat, final Player player, final long eventSeq, final long fence)
    {
        this(seat, player, eventSeq, fence, Journey.NONE);
    }

    /** Returns this offer without its group. */
    public SeatOffer alone()
    {
        return with(Journey.NONE);
    }

    public SeatOffer with(final Journey newJourney)
    {
        return new SeatOffer(seat, player, eventSeq, fence, newJourney);
    }

    /** True if the user wants to watch, and takes no seat. */
    public boolean isSpectator()
    {
        return seat == RoomLimits.SPECTATOR_SEAT;
    }
}
