package io.muster.session.player;

import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** A request without a reply of the master, with the player's whole message. Belongs to {@link PendingRequests}. */
public final class PendingRequest
{
    private static final int BYTES = 64;

    /** True if the request was sent since the user was last attached. */
    public boolean isSent;
    /** True if the request has a room's code, which counts as wrong until the reply arrives. */
    public boolean hasCode;
    /** True until a request for a seat is admitted, which is needed only once. */
    public boolean awaitsAdmission;
    public long arrivedNs;

    /** The account of an invitation to a guild until a world node has looked it up; otherwise 0. */
    public long uncheckedInvitee;

    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(BYTES);
    long requestSeq;
    int length;
    PendingRequest next;

    PendingRequest()
    {
    }

    public long requestSeq()
    {
        return requestSeq;
    }

    /** Returns the next request of the same player, or null. */
    public PendingRequest next()
    {
        return next;
    }

    /** Returns the message, which begins at 0 with its header. */
    public MutableDirectBuffer buffer()
    {
        return buffer;
    }

    public int length()
    {
        return length;
    }
}
