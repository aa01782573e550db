package io.muster.node.peer;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.muster.node.key.Encryption;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * The receiving end of a channel, which accepts only streams with a signed SETUP frame, and their datagrams only from
 * the address that signed. Datagrams of other streams never reach the driver's buffers. Without a key it accepts all.
 * <p>
 * An encrypted SETUP frame needs no signature, but it may be a recording: the replay windows end with this socket. So
 * a sender's first frame gets a challenge with a random cookie, and only a frame with that cookie begins a stream.
 */
public class VerifyingReceiveEndpoint extends NakPacingEndpoint
{
    /** An address that sends without a signed beginning is asked for one at this interval. */
    private static final long REQUEST_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int REQUEST_SLOTS = 256;

    private final PeerAuthentication authentication;
    private final SetupSignature signature;
    private final DatagramSealer sealer;
    private final DatagramOpener opener;
    private final RefusedPeers refusedPeers;
    private final NanoClock clock;
    private final VerifiedStreams verified = new VerifiedStreams();
    /** The time of the last request, by a hash of the address. */
    private final long[] requestedNs = new long[REQUEST_SLOTS];
    private int frameBytes;

    /** Creates an endpoint as Aeron's supplier does. */
    @SuppressWarnings("this-escape")
    public VerifyingReceiveEndpoint(
        final PeerAuthentication authentication,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter statusIndicator,
        final MediaDriver.Context context)
    {
        super(authentication.linkQuality, channel, dispatcher, statusIndicator, context);
        this.authentication = authentication;
        signature = authentication.signature();
        sealer = new DatagramSealer(authentication);
        opener = new DatagramOpener(authentication, () -> hasDestinationControl() ? "the log" : bindAddressAndPort());
        refusedPeers = authentication.refusedPeers();
        clock = context.nanoClock();
        Arrays.fill(requestedNs, clock.nanoTime() - REQUEST_INTERVAL_NS);
    }

    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length)
    {
        return signature != null && SealedDatagram.isSealed(buffer, length) || super.isValidFrame(buffer, length);
    }

    /** Decrypts a datagram before Aeron reads its type. Aeron still passes the encrypted length to the handlers. */
    @Override
    public void receiveHook(final UnsafeBuffer buffer, final int length, final InetSocketAddress source)
    {
        frameBytes = signature == null ? length : opener.open(buffer, length, source);
    }

    /** Returns the length of the frames of the datagram that is being handled. */
    protected int frameBytes()
    {
        return frameBytes;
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
        else if (opener.sender() == null && authentication.encryption() == Encryption.REQUIRE &&
            signature.isValid(buffer, length))
        {
            // The encrypted request tells a new process that its cluster encrypts.
            requestSetup(header.sessionId(), header.streamId(), source, transportIndex);
        }
        else if (opener.sender() == null ? signature.isValid(buffer, length) : hasAnswered(opener.sender(), buffer))
        {
            verified.add(header.streamId(), header.sessionId(), source);
            super.onSetupMessage(header, buffer, frameBytes, source, transportIndex);
        }
        else if (opener.sender() == null)
        {
            refusedPeers.onUnsignedStream(source, header.streamId(), address(transportIndex));
        }
        else if (frameBytes == SetupFlyweight.HEADER_LENGTH)
        {
            challenge(opener.sender(), buffer, source, transportIndex);
        }
        else
        {
            refusedPeers.onUnverifiedDatagram();
        }
    }

    /** An answer is shorter than its challenge, so nobody can reflect the challenge instead. */
    private boolean hasAnswered(final SealingPeer sender, final UnsafeBuffer frame)
    {
        if (!sender.hasAnswered && frameBytes == SealedDatagram.ANSWER_BYTES &&
            frame.getLong(SetupFlyweight.HEADER_LENGTH, ByteOrder.LITTLE_ENDIAN) == sender.cookie)
        {
            sender.hasAnswered = true;
            sender.window.refuseEarlier();
        }
        return sender.hasAnswered;
    }

    private void challenge(
        final SealingPeer sender, final UnsafeBuffer setup, final InetSocketAddress source, final int transportIndex)
    {
        final ByteBuffer challenge = ByteBuffer.allocate(SealedDatagram.CHALLENGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        setup.getBytes(0, challenge, SetupFlyweight.HEADER_LENGTH);
        final ByteBuffer datagram = sealer.seal(challenge.putLong(sender.cookie).putLong(sender.id).flip(), 0);
        super.send(datagram, datagram.remaining(), transportIndex, source);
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
        if (signature == null || frameBytes >= DataHeaderFlyweight.HEADER_LENGTH &&
            verified.contains(header.streamId(), header.sessionId(), source))
        {
            return super.onDataPacket(header, buffer, frameBytes, source, transportIndex);
        }
        refusedPeers.onUnverifiedDatagram();
        if (frameBytes >= DataHeaderFlyweight.HEADER_LENGTH && !DataHeaderFlyweight.isEndOfStream(buffer))
        {
            requestSetup(header.sessionId(), header.streamId(), source, transportIndex);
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
        if (signature == null || frameBytes >= RttMeasurementFlyweight.HEADER_LENGTH &&
            verified.contains(header.streamId(), header.sessionId(), source))
        {
            super.onRttMeasurement(header, buffer, frameBytes, source, transportIndex);
        }
        else
        {
            refusedPeers.onUnverifiedDatagram();
        }
    }

    /** The frames of a receiver are short, so each fits into one encrypted datagram. */
    @Override
    protected void send(final ByteBuffer frame, final int length, final ImageConnection[] senders)
    {
        final ByteBuffer datagram = sealer.isOn() ? sealer.seal(frame, 0) : frame;
        super.send(datagram, datagram.remaining(), senders);
    }

    @Override
    protected void send(
        final ByteBuffer frame, final int length, final int transportIndex, final InetSocketAddress sender)
    {
        final ByteBuffer datagram = sealer.isOn() ? sealer.seal(frame, 0) : frame;
        super.send(datagram, datagram.remaining(), transportIndex, sender);
    }

    /** After a restart of this process its peers continue their streams, and send a SETUP frame only on request. */
    private void requestSetup(
        final int sessionId, final int streamId, final InetSocketAddress source, final int transportIndex)
    {
        final long nowNs = clock.nanoTime();
        final int slot = source.hashCode() & REQUEST_SLOTS - 1;
        if (nowNs - requestedNs[slot] >= REQUEST_INTERVAL_NS)
        {
            requestedNs[slot] = nowNs;
            sendSetupElicitingStatusMessage(transportIndex, source, sessionId, streamId);
        }
    }
}
