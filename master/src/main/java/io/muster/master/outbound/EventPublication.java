package io.muster.master.outbound;

import org.agrona.DirectBuffer;

/** The connection to one node, as {@link EventSender} uses it: a publication, or a simulated one. */
public interface EventPublication
{
    /** True if a batch can be offered now. */
    boolean hasRoom();

    /** Returns the length of the longest batch that fits into one datagram. */
    int messageBytesMax();

    /** @return false if nothing was sent. A sent batch may still be lost. */
    boolean offer(DirectBuffer buffer, int length);
}
