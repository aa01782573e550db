package io.muster.node.thread;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.platform.Platform;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

/**
 * A socket of the media driver that sends messages. The receivers' status messages, which permit more, end the sleep of
 * the driver's thread.
 */
final class SendingEndpoint extends WatchingSendEndpoint implements HoldingEndpoint
{
    private final Int2ObjectHashMap<StreamHeartbeats> heartbeatsBySession = new Int2ObjectHashMap<>();
    private final DataHeaderFlyweight frame = new DataHeaderFlyweight();
    private final DriverSockets sockets;
    private final NanoClock clock;
    private SocketReadiness readiness;

    SendingEndpoint(
        final DriverSockets sockets,
        final PeerAuthentication authentication,
        final UdpChannel channel,
        final AtomicCounter status,
        final MediaDriver.Context context)
    {
        super(sockets.closedPorts, authentication, channel, status, context);
        this.sockets = sockets;
        clock = context.senderCachedNanoClock();
        sockets.addHolding(this);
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
        final boolean mayHaveDatagram = readiness.isReady() || Platform.SELECTOR_MISSES_REFUSED_SOCKETS;
        return mayHaveDatagram ? readiness.onRead(super.receive(buffer)) : null;
    }

    /** An election or a takeover may follow, whose timers must not be late. */
    @Override
    void onPortClosed()
    {
        super.onPortClosed();
        sockets.sleepLimit.onCommand();
    }

    /** A stream to several receivers, such as the log, keeps all its heartbeats. */
    @Override
    public void registerForSend(final NetworkPublication publication)
    {
        super.registerForSend(publication);
        if (!udpChannel().isMultiDestination())
        {
            heartbeatsBySession.put(publication.sessionId(), new StreamHeartbeats(clock.nanoTime()));
        }
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication)
    {
        super.unregisterForSend(publication);
        heartbeatsBySession.remove(publication.sessionId());
    }

    @Override
    public void onStatusMessage(
        final StatusMessageFlyweight message,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final DriverConductorProxy conductor)
    {
        final StreamHeartbeats heartbeats = heartbeatsBySession.get(message.sessionId());
        // With a flag the receiver asks for the stream, or leaves it.
        if (heartbeats != null && message.flags() == 0)
        {
            heartbeats.onStatusMessage(clock.nanoTime());
        }
        super.onStatusMessage(message, buffer, length, source, conductor);
    }

    @Override
    public void onNakMessage(
        final NakFlyweight message, final UnsafeBuffer buffer, final int length, final InetSocketAddress source)
    {
        sockets.sleepLimit.onChange();
        super.onNakMessage(message, buffer, length, source);
    }

    /** Frames with data have multiples of 32 bytes, so the length identifies a SETUP frame. */
    @Override
    public int send(final ByteBuffer buffer)
    {
        if (buffer.remaining() == SetupFlyweight.HEADER_LENGTH)
        {
            onUnanswered();
        }
        else if (buffer.remaining() > HEADER_LENGTH && udpChannel().isMultiDestination())
        {
            sockets.onFannedOut();
        }
        return buffer.remaining() == HEADER_LENGTH && holdHeartbeat(buffer) ? HEADER_LENGTH : super.send(buffer);
    }

    /** The log of a single master never has a receiver. */
    private void onUnanswered()
    {
        if (!udpChannel().isMultiDestination())
        {
            sockets.sleepLimit.onChange();
        }
    }

    private boolean holdHeartbeat(final ByteBuffer buffer)
    {
        frame.wrap(buffer, buffer.position(), HEADER_LENGTH);
        final StreamHeartbeats heartbeats = heartbeatsBySession.get(frame.sessionId());
        if (heartbeats == null || frame.frameLength() != 0)
        {
            return false;
        }
        if (heartbeats.isUnanswered(clock.nanoTime()))
        {
            onUnanswered();
        }
        return heartbeats.hold(frame, clock.nanoTime());
    }

    @Override
    public void close()
    {
        sockets.removeHolding(this);
        super.close();
    }

    @Override
    public void sendHeld()
    {
        for (final StreamHeartbeats heartbeats : heartbeatsBySession.values())
        {
            final ByteBuffer held = heartbeats.takeHeld();
            if (held != null)
            {
                super.send(held);
            }
        }
    }
}
