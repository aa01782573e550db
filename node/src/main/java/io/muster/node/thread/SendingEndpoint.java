package io.muster.node.thread;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.peer.SigningSendEndpoint;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * A socket of the media driver that sends messages. The receivers' status messages, which permit more, end the sleep of
 * the driver's thread.
 */
final class SendingEndpoint extends SigningSendEndpoint
{
    private final DriverSockets sockets;
    private SocketReadiness readiness;

    SendingEndpoint(
        final DriverSockets sockets,
        final PeerAuthentication authentication,
        final UdpChannel channel,
        final AtomicCounter status,
        final MediaDriver.Context context)
    {
        super(authentication, channel, status, context);
        this.sockets = sockets;
    }

    @Override
    public void openChannel()
    {
        super.openChannel();
        readiness = sockets.add(receiveDatagramChannel);
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        return readiness.isReady() ? readiness.onRead(super.receive(buffer)) : null;
    }
}
