package io.muster.client;

import io.muster.client.wire.Connection;
import io.muster.codecs.DatagramsOfferedDecoder;
import io.muster.codecs.datagram.UdpEnvelope;

import java.net.InetSocketAddress;

/** An offer of datagrams that waits for the address of its host. */
record DatagramOffer(SessionNode node, byte[] secret)
{
    /** Returns null for an offer that this SDK cannot use. */
    static DatagramOffer of(final DatagramsOfferedDecoder message)
    {
        final SessionNode node = new SessionNode(0, message.host(), message.port());
        final byte[] secret = new byte[message.secretLength()];
        message.getSecret(secret, 0, secret.length);
        return SessionNode.isPort(node.tcpPort()) && secret.length == UdpEnvelope.SECRET_BYTES ?
            new DatagramOffer(node, secret) : null;
    }

    /** Returns false if the caller must try again. */
    boolean accept(final Client client, final Connection connection)
    {
        final InetSocketAddress address = client.addresses().poll(node, client.nowNs());
        if (address != null && !address.isUnresolved())
        {
            connection.openDatagrams(address, secret, client.selector(), client::nowNs);
        }
        return address != null;
    }
}
