package io.muster.session.player;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** A request without a reply of the master, with the player's whole message. Belongs to {@link PendingRequests}. */
public final class PendingRequest
{
    private static final int BYTES = 64;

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

    /** Returns the message, which begins at 0 with its header. */
    public DirectBuffer buffer()
    {
        return buffer;
    }

    public int length()
    {
        return length;
    }
}
