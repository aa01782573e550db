package io.muster.session.player;

import io.muster.codecs.SeatReason;

/** The seat of a user, and the state of the connection to its game node. */
public final class Seat
{
    /** 0 if there is no seat. */
    public long instanceId;
    public int gameNodeId;
    /**
     * Rises with each UserEnter of the user, so that the game node knows which of two session nodes is the later one.
     */
    public int attachment;
    /** The last event that was applied here. Earlier ones, sent again after a resume, change nothing. */
    public long eventSeq;
    /** The game node has replied to AttachSeat. */
    public boolean isAttached;
    public long attachRetryNs;
    /** The session node in the process of the game node, or 0. */
    public int frontNodeId;
    /** The packets since the game node was chosen, up to the highest value; negative after the front node is named. */
    public short packets;
    /** The first of the latest ticks with a delivery: its time, and the ticks and inputs since then. */
    public long firstTickNs;
    public int busyTicks;
    public int busyInputs;
    public long lastTick;
    /** The last output that the player has acknowledged. A lent socket passes later acknowledgements. */
    public long ackedOutputSeq;
    /** The highest input that was forwarded, or that the player has named in Leave or Logout. */
    public long inputSeq;
    /** The state of the barrier before the seat closes. */
    public Flush flush = Flush.NONE;
    /** The reason with which the game sees the player leave. */
    public SeatReason flushReason = SeatReason.LEFT;
    public long flushRetryNs;
    public long flushDeadlineNs;
    /** The previous instance, and why the seat in it has ended. */
    public long closedInstanceId;
    public SeatReason closedReason = SeatReason.LEFT;

    /** The outages that the game node has reported last, and the end of that report. */
    public int storeOutages;
    public long storeOutagesUntilNs;

    /** The outages that this connection was told last. */
    public int toldOutages;

    public boolean isTaken()
    {
        return instanceId != 0;
    }

    public void countPacket()
    {
        if (packets < Short.MAX_VALUE)
        {
            packets++;
        }
    }

    void clear()
    {
        instanceId = 0;
        moveTo(0);
        attachment = 0;
        eventSeq = 0;
        ackedOutputSeq = 0;
        inputSeq = 0;
        flush = Flush.NONE;
        storeOutages = 0;
        toldOutages = 0;
        closedInstanceId = 0;
        closedReason = SeatReason.LEFT;
    }

    /** The states of the barrier between the last inputs and outputs of a seat and its closing. */
    public enum Flush
    {
        /** The seat is not closing. */
        NONE,
        /** FlushSeat was sent, and there is no reply yet. */
        PENDING,
        /** The seat may close. */
        DONE
    }

    /** Continues on another game node, to which the seat is not attached yet. */
    public void moveTo(final int newGameNodeId)
    {
        gameNodeId = newGameNodeId;
        frontNodeId = 0;
        packets = 0;
        isAttached = false;
    }
}
