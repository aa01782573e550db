package io.muster.session.datagram;

import org.agrona.DirectBuffer;

import java.net.InetAddress;

/** The connection of a player, as its datagrams need it. */
public interface PlayerConnection
{
    long id();

    /** Returns the address of this machine to which the player is connected. */
    InetAddress calledAddress();

    /** Writes a message to the socket, and does not capture it. */
    void write(DirectBuffer buffer, int offset, int length);

    /** Charges a datagram to the rate limits. Returns false if the connection is above them, or closing. */
    boolean admit(int bytes);

    /** Handles a message of the player like one from the socket. Returns false if the connection is closing then. */
    boolean receive(DirectBuffer buffer, int offset, int length);
}
