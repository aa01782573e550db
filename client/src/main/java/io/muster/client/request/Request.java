package io.muster.client.request;

import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** A request without a reply, with its whole message. Belongs to a {@link RequestWindow}. */
public final class Request
{
    static final long NEVER = Long.MAX_VALUE;
    private static final int BYTES = 64;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(BYTES);
    long seq;
    boolean isSent;
    long resendNs;
    private int length;

    Request()
    {
    }

    /** Returns the number of the request, which is also the first field of the message. */
    public long seq()
    {
        return seq;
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

    /** The message was written to {@link #buffer}. */
    public void onWritten(final int newLength)
    {
        length = newLength;
    }
}
