package io.muster.session.datagram;

import org.agrona.DirectBuffer;

import java.net.InetAddress;

/** The connection of a player, as its datagrams need it. */
public interface PlayerConnection extends DatagramReceiver
{
    long id();

    /** Returns the address of this machine to which the player is connected. */
    InetAddress calledAddress();

    /** Writes a message to the socket, and does not capture it. */
    void write(DirectBuffer buffer, int offset, int length);

    /** Ends the loan of the datagrams. */
    void takeBack();
}
