package io.muster.session.player;

import io.muster.codecs.RefusalCode;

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
    /** The last output that the player has acknowledged. */
    public long ackedOutputSeq;
    /** The previous instance, and the code for inputs that the player still sends to it. */
    public long closedInstanceId;
    public RefusalCode closedCode = RefusalCode.NOT_SEATED;

    public boolean isTaken()
    {
        return instanceId != 0;
    }

    void clear()
    {
        instanceId = 0;
        gameNodeId = 0;
        attachment = 0;
        eventSeq = 0;
        isAttached = false;
        ackedOutputSeq = 0;
        closedInstanceId = 0;
        closedCode = RefusalCode.NOT_SEATED;
    }
}
