package io.muster.session.datagram;

import org.agrona.DirectBuffer;

/** Receives the datagrams of one player: on its event loop, or on the worker that has borrowed them. */
public interface DatagramReceiver
{
    /** Charges a datagram to the rate limits. Returns false if the connection is above them, or closing. */
    boolean admit(int bytes);

    /** Handles a message of the player like one from the socket. Returns false if it has not handled the message. */
    boolean receive(DirectBuffer buffer, int offset, int length);
}
