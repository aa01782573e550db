package io.muster.node.link;

import org.agrona.DirectBuffer;

/**
 * The connection through which {@link LinkProtocol} sends to the master's log: the cluster's ingress, or a simulation.
 */
public interface Ingress
{
    /** Returns the maximum length of a message in one datagram, or 0 if there is no connection. */
    int messageBytesMax();

    /** Sends a message, which may still be lost. @return false if it cannot be sent now. */
    boolean offer(DirectBuffer buffer, int offset, int length);
}
