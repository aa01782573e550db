package io.muster.game.store;

import io.muster.game.Player;

/**
 * The contents of an OfferSeat.
 *
 * @param player   with the id of its account.
 * @param eventSeq of the last mailbox message of the player before the offer.
 * @param fence    0 for a visitor.
 */
public record SeatOffer(int seat, Player player, long eventSeq, long fence)
{
}
