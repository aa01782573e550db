package io.muster.client.wire;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerNumberingEncoder;
import io.muster.codecs.SessionNumberingDecoder;
import io.muster.codecs.datagram.DatagramFormat;
import io.muster.codecs.datagram.DatagramPath;
import io.muster.codecs.datagram.PathEnd;
import io.muster.codecs.datagram.UdpEnvelope;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/**
 * The UDP socket beside a {@link Connection}, which ends with it. The socket is not connected, so that it follows a
 * change of the network. Its errors count as lost datagrams.
 */
public final class UdpPath
{
    /** Holds all unacknowledged messages with their framing, which the path may write at any time. */
    public static final int RESERVE_BYTES = 6 * 1024;

    private static final int READS_MAX = 16;
    private static final int NUMBERING_BYTES =
        MessageHeaderEncoder.ENCODED_LENGTH + PlayerNumberingEncoder.BLOCK_LENGTH;

    /** Has the message that was claimed last. */
    final MutableDirectBuffer claimed = new ExpandableArrayBuffer();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionNumberingDecoder numbering = new SessionNumberingDecoder();
    private final ByteBuffer inBytes = ByteBuffer.allocate(UdpEnvelope.BYTES_MAX + 1);
    private final ByteBuffer outBytes = ByteBuffer.allocate(UdpEnvelope.BYTES_MAX);
    private final UnsafeBuffer in = new UnsafeBuffer(inBytes);
    private final UnsafeBuffer out = new UnsafeBuffer(outBytes);
    private final End end = new End();
    private final Connection connection;
    private final InetSocketAddress node;
    private final NanoClock clock;
    private final UdpEnvelope envelope;
    private final DatagramChannel channel;
    private final DatagramPath path;
    private int claimedBytes;
    private long challenge;
    private boolean isReceiving;

    UdpPath(
        final Connection connection, final InetSocketAddress node, final byte[] secret, final Selector selector,
        final NanoClock clock) throws IOException
    {
        this.connection = connection;
        this.node = node;
        this.clock = clock;
        envelope = new UdpEnvelope(secret);
        channel = DatagramChannel.open();
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
        path = new DatagramPath(end, new UnsafeBuffer(new byte[DatagramFormat.BODY_BYTES_MAX]), clock.nanoTime());
    }

    /** True while play travels in datagrams. */
    public boolean isUp()
    {
        return path.isUp();
    }

    /** True if datagrams pass, but the connection does not. */
    public boolean isConnectionDead()
    {
        return path.isConnectionDead();
    }

    /** Returns the recent loss of datagrams, from 0 to 1. */
    public double loss()
    {
        return path.loss();
    }

    /** True while a listener handles a frame from a datagram, which does not show that the connection works. */
    public boolean isReceiving()
    {
        return isReceiving;
    }

    /** Handles the events of the selector for this socket. */
    public void onReady()
    {
        try
        {
            for (int i = 0; i < READS_MAX && channel.isOpen() && channel.receive(inBytes.clear()) != null; i++)
            {
                onDatagram(envelope.open(UdpEnvelope.FROM_SESSION, in, inBytes.position()));
            }
        }
        catch (final IOException ignored)
        {
            // Windows reports a closed port of the node here.
        }
    }

    private void onDatagram(final int bodyBytes)
    {
        final long asked = bodyBytes < 0 ? 0 : UdpEnvelope.challengeOf(in, bodyBytes);
        if (bodyBytes >= 0 &&
            path.onDatagram(in, UdpEnvelope.BODY_OFFSET, bodyBytes, clock.nanoTime()) == DatagramPath.Verdict.NEWEST &&
            asked != 0)
        {
            challenge = asked;
            path.acknowledge(clock.nanoTime());
        }
    }

    /** Returns false for a message on the connection that the listener must not get. */
    boolean onRead(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId =
            length < MessageHeaderDecoder.ENCODED_LENGTH ? 0 : FrameSchema.templateId(buffer, offset);
        if (templateId == SessionNumberingDecoder.TEMPLATE_ID &&
            length >= MessageHeaderDecoder.ENCODED_LENGTH + SessionNumberingDecoder.BLOCK_LENGTH)
        {
            path.onNumbering(numbering.wrapAndApplyHeader(buffer, offset, header).nextSeq(), numbering.lastDatagram());
            return false;
        }
        return !DatagramPath.isNumbered(templateId) || path.onRead(clock.nanoTime());
    }

    /** Returns the offset for a message in {@link #claimed}. The next {@link #commit} sends it. */
    int claim(final int length)
    {
        claimed.checkLimit(length);
        claimedBytes = length;
        return 0;
    }

    void commit()
    {
        final int length = claimedBytes;
        claimedBytes = 0;
        if (length > 0 && DatagramPath.isNumbered(FrameSchema.templateId(claimed, 0)))
        {
            path.send(claimed, 0, length, clock.nanoTime());
        }
        else if (length > 0)
        {
            end.write(claimed, 0, length);
        }
    }

    void poll()
    {
        commit();
        path.poll(clock.nanoTime());
    }

    void close()
    {
        CloseHelper.quietClose(channel);
    }

    private final class End implements PathEnd
    {
        @Override
        public void write(final DirectBuffer buffer, final int offset, final int length)
        {
            connection.writeReserved(buffer, offset, length);
        }

        @Override
        public void writeNumbering(final long next, final int lastPacket)
        {
            new PlayerNumberingEncoder().wrapAndApplyHeader(out, 0, new MessageHeaderEncoder()).nextSeq(next);
            write(out, 0, NUMBERING_BYTES);
        }

        @Override
        public void transmit(final DirectBuffer body, final int length)
        {
            try
            {
                channel.send(
                    outBytes.clear().limit(envelope.seal(UdpEnvelope.FROM_PLAYER, body, length, challenge, out)), node);
            }
            catch (final IOException ignored)
            {
                // The path finds out by the missing acknowledgements.
            }
        }

        @Override
        public boolean receive(final DirectBuffer buffer, final int offset, final int length)
        {
            isReceiving = true;
            connection.deliver(buffer, offset, length);
            isReceiving = false;
            return channel.isOpen();
        }
    }
}
