package io.muster.node.peer;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * The receiving end of a channel, which accepts only streams with a signed SETUP frame, and their datagrams only from
 * the address that signed. Datagrams of other streams never reach the driver's buffers. Without a key it accepts all.
 */
public class VerifyingReceiveEndpoint extends ReceiveChannelEndpoint
{
    /** An address that sends without a signed beginning is asked for one at this interval. */
    private static final long REQUEST_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int REQUEST_SLOTS = 256;

    private final SetupSignature signature;
    private final RefusedPeers refusedPeers;
    private final NanoClock clock;
    private final VerifiedStreams verified = new VerifiedStreams();
    /** The time of the last request, by a hash of the address. */
    private final long[] requestedNs = new long[REQUEST_SLOTS];

    /** Creates an endpoint as Aeron's supplier does. */
    public VerifyingReceiveEndpoint(
        final PeerAuthentication authentication,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter statusIndicator,
        final MediaDriver.Context context)
    {
        super(channel, dispatcher, statusIndicator, context);
        signature = authentication.signature();
        refusedPeers = authentication.refusedPeers();
        clock = context.nanoClock();
        Arrays.fill(requestedNs, clock.nanoTime() - REQUEST_INTERVAL_NS);
    }

    @Override
    public void onSetupMessage(
        final SetupFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        if (signature == null)
        {
            super.onSetupMessage(header, buffer, length, source, transportIndex);
        }
        else if (signature.isValid(buffer, length))
        {
            verified.add(header.streamId(), header.sessionId(), source);
            super.onSetupMessage(header, buffer, length, source, transportIndex);
        }
        else
        {
            refusedPeers.onUnsignedStream(source, header.streamId(), address(transportIndex));
        }
    }

    private String address(final int transportIndex)
    {
        return hasDestinationControl() ? destination(transportIndex).bindAddressAndPort() : bindAddressAndPort();
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        if (signature == null || length >= DataHeaderFlyweight.HEADER_LENGTH &&
            verified.contains(header.streamId(), header.sessionId(), source))
        {
            return super.onDataPacket(header, buffer, length, source, transportIndex);
        }
        refusedPeers.onUnverifiedDatagram();
        if (length >= DataHeaderFlyweight.HEADER_LENGTH && !DataHeaderFlyweight.isEndOfStream(buffer))
        {
            requestSetup(header, source, transportIndex);
        }
        return 0;
    }

    @Override
    public void onRttMeasurement(
        final RttMeasurementFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        if (signature == null || length >= RttMeasurementFlyweight.HEADER_LENGTH &&
            verified.contains(header.streamId(), header.sessionId(), source))
        {
            super.onRttMeasurement(header, buffer, length, source, transportIndex);
        }
        else
        {
            refusedPeers.onUnverifiedDatagram();
        }
    }

    /** After a restart of this process its peers continue their streams, and send a SETUP frame only on request. */
    private void requestSetup(
        final DataHeaderFlyweight header, final InetSocketAddress source, final int transportIndex)
    {
        final long nowNs = clock.nanoTime();
        final int slot = source.hashCode() & REQUEST_SLOTS - 1;
        if (nowNs - requestedNs[slot] >= REQUEST_INTERVAL_NS)
        {
            requestedNs[slot] = nowNs;
            sendSetupElicitingStatusMessage(transportIndex, source, header.sessionId(), header.streamId());
        }
    }
}
