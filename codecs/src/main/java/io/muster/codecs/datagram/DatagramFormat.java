package io.muster.codecs.datagram;

import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/**
 * The body of a datagram, which is the same on UDP and WebTransport. All numbers are little-endian.
 * <pre>
 *   packet:4 echo:4 acked:4 first:4 flags:1 loss:1 (length:2 message)*
 * </pre>
 */
public final class DatagramFormat
{
    /** Fits into a datagram of WebTransport, and with its envelope into the least MTU of IPv6. */
    public static final int BODY_BYTES_MAX = 1_100;
    public static final int HEADER_BYTES = 18;

    /** The number of this datagram, from 1. */
    static final int PACKET = 0;
    /** The highest datagram that the sender has received. */
    static final int ECHO = 4;
    /** The sender has received all messages up to this number. */
    static final int ACKED = 8;
    /** The number of the first entry. An entry without a message stands for a replaced state. */
    static final int FIRST = 12;
    static final int FLAGS = 16;
    /** The recent loss of the datagrams to the sender, in 256ths. */
    static final int LOSS = 17;

    /** The flag of a datagram to which the receiver replies at once. */
    static final int PROBE = 1;
    static final int LENGTH_BYTES = 2;
    static final int MESSAGE_BYTES_MAX = BODY_BYTES_MAX - HEADER_BYTES - LENGTH_BYTES;

    private DatagramFormat()
    {
    }

    static int numberAt(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the bytes of an entry, with its length. */
    static int entryBytesAt(final DirectBuffer buffer, final int offset)
    {
        return LENGTH_BYTES + Short.toUnsignedInt(buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN));
    }

    /** True if a body has a header, and ends with its last entry. */
    static boolean isWhole(final DirectBuffer buffer, final int offset, final int length)
    {
        int at = HEADER_BYTES;
        while (at + LENGTH_BYTES <= length)
        {
            at += entryBytesAt(buffer, offset + at);
        }
        return at == length && length <= BODY_BYTES_MAX;
    }
}
