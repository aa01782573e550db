package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Writers;

/**
 * The condition of a debit that a player has ordered: no game may be left with a balance that is too high. The
 * transaction of the debit checks the condition, so a join either loads the lower balance or is found as the holder.
 *
 * @param fence       above the fences of the seats before the order, and below the fences of later seats.
 * @param isSeated    true if the player had a seat at the time of the order.
 * @param waitUntilMs the epoch time until which the debit waits for the last writes of a seat that has ended. Its
 *                    result is UNKNOWN meanwhile.
 */
public record SeatGuard(long fence, boolean isSeated, long waitUntilMs)
{
    /** Returns NONE, ASSETS_IN_PLAY or SAVE_PENDING. */
    RefusalCode refusalOf(final OwnerRows rows)
    {
        final OwnerHead.Holder holder = rows.head.holder();
        final Mark watching = rows.marks.get(Writers.ofWatchingSeats());
        if (!holder.isHeld())
        {
            return RefusalCode.NONE;
        }
        if (!isSeated && holder.fence() < fence)
        {
            return RefusalCode.SAVE_PENDING;
        }
        return watching != null && watching.number() == holder.fence() ? RefusalCode.NONE : RefusalCode.ASSETS_IN_PLAY;
    }
}
