package io.muster.master.engine.seat;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;

/** The decisions that {@link SeatAssigner} leaves to areas and transfers. Users and instances are given by slots. */
public interface SeatKeeper
{
    /** Handles an instance whose last seat has become free. Returns true if the instance stays open. */
    boolean keepsEmpty(int instance);

    /**
     * True if a user in a transfer has no seat to fall back on: it returns, or the game that it has left has ended.
     * Such an offer is never withdrawn.
     */
    boolean hasLastOffer(int user);

    /** Handles a refusal by a game node. Returns true if the user keeps waiting, and its offer will be repeated. */
    boolean repeatsOffer(int user, RefusalCode code);

    /**
     * Handles a user that has lost a seat or an offer. The user may get another offer at once.
     *
     * @param reason null if the user itself has given up.
     */
    void onSeatLost(int user, long instanceId, SeatReason reason);

    /** Repeats what the former node of an instance may have missed. */
    void onTakenOver(int instance);
}
