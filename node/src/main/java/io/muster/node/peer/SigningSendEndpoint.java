package io.muster.node.peer;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

/**
 * The sending end of a channel. With encryption it seals each datagram. Otherwise it signs the SETUP frames of its
 * streams, and leaves all other frames as they are. It signs nothing without a key.
 */
public class SigningSendEndpoint extends SendChannelEndpoint
{
    private static final int TYPE_OFFSET = 6;
    /** A stream repeats its SETUP frame ten times a second while a receiver needs that frame. */
    private static final long SETUP_AGE_NS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final SetupSignature signature;
    private final DatagramSealer sealer;
    private final DatagramOpener opener;
    private final byte[] signed = new byte[SetupSignature.SIGNED_BYTES];
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(SetupSignature.SIGNED_BYTES);
    private final Int2ObjectHashMap<SentSetup> setupsBySession = new Int2ObjectHashMap<>();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final NanoClock clock;

    private record SentSetup(byte[] frame, long sentNs)
    {
    }

    /** Creates an endpoint as Aeron's supplier does. The opener asks for the address only when a datagram arrives. */
    @SuppressWarnings("this-escape")
    public SigningSendEndpoint(
        final PeerAuthentication authentication,
        final UdpChannel channel,
        final AtomicCounter statusIndicator,
        final MediaDriver.Context context)
    {
        super(channel, statusIndicator, context);
        signature = authentication.signature();
        sealer = new DatagramSealer(authentication);
        opener = new DatagramOpener(authentication, this::bindAddressAndPort);
        clock = context.nanoClock();
    }

    @Override
    public int send(final ByteBuffer buffer)
    {
        return protectAndSend(buffer, null);
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address)
    {
        return protectAndSend(buffer, address);
    }

    /** Returns the length of the frames if they have left, as the caller expects. */
    private int protectAndSend(final ByteBuffer frames, final InetSocketAddress addressOrNull)
    {
        final int length = frames.remaining();
        if (!sealer.isOn())
        {
            return Math.min(length, transmit(isSetup(frames) ? sign(frames) : frames, addressOrNull));
        }
        if (isSetup(frames))
        {
            final byte[] frame = new byte[length];
            frames.get(frames.position(), frame);
            setup.wrap(frame);
            setupsBySession.put(setup.sessionId(), new SentSetup(frame, clock.nanoTime()));
        }
        for (int part = 0; part < sealer.partsOf(frames); part++)
        {
            if (transmit(sealer.seal(frames, part), addressOrNull) == 0)
            {
                return 0;
            }
        }
        return length;
    }

    /** Sends a datagram as it is. @param addressOrNull null for all receivers of the channel. */
    protected int transmit(final ByteBuffer buffer, final InetSocketAddress addressOrNull)
    {
        return addressOrNull == null ? super.send(buffer) : super.send(buffer, addressOrNull);
    }

    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length)
    {
        return signature != null && SealedDatagram.isSealed(buffer, length) || super.isValidFrame(buffer, length);
    }

    /** Decrypts a datagram of a receiver before Aeron reads its type, and answers the receiver's challenge. */
    @Override
    public void receiveHook(final UnsafeBuffer buffer, final int length, final InetSocketAddress source)
    {
        if (signature != null && opener.open(buffer, length, source) == SealedDatagram.CHALLENGE_BYTES &&
            opener.sender() != null && DatagramOpener.isSetup(buffer) &&
            buffer.getLong(SealedDatagram.ANSWER_BYTES, ByteOrder.LITTLE_ENDIAN) == sealer.id)
        {
            answer(buffer, source);
        }
    }

    /** The frame in a challenge may be a recording with an old position, so the answer has the latest frame. */
    private void answer(final UnsafeBuffer challenge, final InetSocketAddress source)
    {
        setup.wrap(challenge);
        final SentSetup latest = setupsBySession.get(setup.sessionId());
        if (latest != null && clock.nanoTime() - latest.sentNs < SETUP_AGE_NS_MAX)
        {
            challenge.getBytes(SetupFlyweight.HEADER_LENGTH, datagram.clear().put(latest.frame), Long.BYTES);
            transmit(sealer.seal(datagram.flip(), 0), connectAddress == null ? source : null);
        }
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication)
    {
        super.unregisterForSend(publication);
        setupsBySession.remove(publication.sessionId());
    }

    /** Data frames are multiples of 32 bytes, so the length alone excludes nearly all of them. */
    private boolean isSetup(final ByteBuffer buffer)
    {
        if (signature == null || buffer.remaining() != SetupFlyweight.HEADER_LENGTH)
        {
            return false;
        }
        final short type = buffer.getShort(buffer.position() + TYPE_OFFSET);
        final short littleEndian = buffer.order() == ByteOrder.LITTLE_ENDIAN ? type : Short.reverseBytes(type);
        return littleEndian == HeaderFlyweight.HDR_TYPE_SETUP;
    }

    private ByteBuffer sign(final ByteBuffer setup)
    {
        setup.get(signed, 0, SetupFlyweight.HEADER_LENGTH);
        signature.sign(signed);
        datagram.clear();
        datagram.put(signed).flip();
        return datagram;
    }
}
