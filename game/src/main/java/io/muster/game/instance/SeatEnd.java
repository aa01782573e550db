package io.muster.game.instance;

import io.muster.codecs.SeatReason;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The progress of the end of one seat. {@link SeatClosing} decides the steps. */
final class SeatEnd
{
    private static final DirectBuffer NO_STATE = new UnsafeBuffer(new byte[0]);

    /** The reason for the game while the player waits to leave; otherwise null. */
    SeatReason leaveReason;
    /** The last input of a player that leaves. */
    long lastInputSeq;
    /** The session node that waits for SeatFlushed, or 0. */
    int flushNodeId;
    long flushEventSeq;

    /** The reason for the master, once the game no longer has the player; otherwise null. */
    SeatReason reason;
    String text = "";

    /** The transfer and the game's state for it, if the reason is TRANSFERRED. */
    long transferId;
    DirectBuffer state = NO_STATE;
    /** True while a group waits for the seat, and the master has not been told that the player is silent. */
    boolean holdsUpGroup;
    /** The time at which the present step began. */
    long sinceNs;
    /** The longest duration of the present step. */
    long waitNs;

    void await(final long nowNs, final long newWaitNs)
    {
        sinceNs = nowNs;
        waitNs = newWaitNs;
    }

    boolean isOverdue(final long nowNs)
    {
        return nowNs - sinceNs >= waitNs;
    }

    void reset()
    {
        leaveReason = null;
        flushNodeId = 0;
        reason = null;
        text = "";
        state = NO_STATE;
        holdsUpGroup = false;
    }
}
