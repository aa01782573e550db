package io.muster.client.request;

import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/** A request without a reply, with its whole message. Belongs to a {@link RequestWindow}. */
public final class Request
{
    static final long NEVER = Long.MAX_VALUE;
    private static final int BYTES = 64;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(BYTES);
    long seq;
    /** The number that the application knows. A request that is made again after a refusal gets a new seq. */
    long firstSeq;
    int repeatsLeft;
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

    /** Allows {@link RequestWindow#repeat} for this request, a number of times. */
    public void mayRepeat(final int times)
    {
        repeatsLeft = times;
    }

    /** Copies a message, and writes the number of this request into its first field. */
    public void write(final DirectBuffer message, final int messageLength)
    {
        buffer.putBytes(0, message, 0, messageLength);
        buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, seq, ByteOrder.LITTLE_ENDIAN);
        onWritten(messageLength);
    }

    /** The message was written to {@link #buffer}. */
    public void onWritten(final int newLength)
    {
        length = newLength;
    }
}
