package io.muster.codecs.datagram;

import org.agrona.DirectBuffer;

/** The process at one end of a {@link DatagramPath}. Buffers are valid during a call only. */
public interface PathEnd
{
    /** Writes a message to the connection. */
    void write(DirectBuffer buffer, int offset, int length);

    /** Writes PlayerNumbering or SessionNumbering to the connection. */
    void writeNumbering(long next, int lastPacket);

    /** Sends a datagram, or drops it. */
    void transmit(DirectBuffer body, int length);

    /**
     * Receives the next message from a datagram. Returns false if the connection is closed, or to decline the message.
     * Neither it nor the later messages of its datagram count as received then.
     */
    boolean receive(DirectBuffer buffer, int offset, int length);
}
