package io.muster.session.gateway;

import io.muster.codecs.DatagramsOfferedDecoder;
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
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** The player's end of the datagrams beside a {@link WireClient}. A test decides what each network does. */
final class DatagramClient implements PathEnd, AutoCloseable
{
    final DatagramPath path;
    /** The networks for sealed datagrams in each direction, and for the messages on the connection. */
    Consumer<byte[]> toNode = this::sendRaw;
    Consumer<byte[]> toPlayer = this::receiveRaw;
    Consumer<byte[]> connection;
    /** The datagrams with entries that have arrived. */
    int bodiesReceived;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[UdpEnvelope.BYTES_MAX]);
    private final List<DatagramChannel> sockets = new ArrayList<>();
    private final InetSocketAddress node;
    private final UdpEnvelope envelope;
    private final NanoClock clock;
    private final Consumer<byte[]> messages;
    private long challenge;

    /** Accepts an offer. @param messages receives each message of the node once. */
    DatagramClient(final byte[] offered, final WireClient wire, final NanoClock clock, final Consumer<byte[]> messages)
    {
        final DatagramsOfferedDecoder offer =
            new DatagramsOfferedDecoder().wrapAndApplyHeader(new UnsafeBuffer(offered), 0, new MessageHeaderDecoder());
        node = new InetSocketAddress(offer.host(), offer.port());
        final byte[] secret = new byte[UdpEnvelope.SECRET_BYTES];
        offer.getSecret(secret, 0, secret.length);
        envelope = new UdpEnvelope(secret);
        this.clock = clock;
        this.messages = messages;
        connection = wire::send;
        changeAddress();
        path = new DatagramPath(this, new UnsafeBuffer(new byte[DatagramFormat.BODY_BYTES_MAX]), clock.nanoTime());
    }

    /** Returns a UDP port that was free a moment ago. */
    static int freePort() throws IOException
    {
        try (DatagramChannel socket = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0)))
        {
            return socket.socket().getLocalPort();
        }
    }

    /** Continues on a new socket. The old one keeps its port, and is not read. */
    void changeAddress()
    {
        try
        {
            sockets.add(DatagramChannel.open().connect(node));
            sockets.getLast().configureBlocking(false);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sends numbered messages, in one datagram if the path is up. */
    void send(final byte[]... sent)
    {
        for (final byte[] message : sent)
        {
            path.send(new UnsafeBuffer(message), 0, message.length, clock.nanoTime());
        }
        path.poll(clock.nanoTime());
    }

    void sendRaw(final byte[] datagram)
    {
        try
        {
            sockets.getLast().write(ByteBuffer.wrap(datagram));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Receives the waiting datagrams, and serves the timers. */
    void poll()
    {
        try
        {
            int length;
            while ((length = sockets.getLast().read(ByteBuffer.wrap(buffer.byteArray()))) > 0)
            {
                toPlayer.accept(Arrays.copyOf(buffer.byteArray(), length));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        path.poll(clock.nanoTime());
    }

    void receiveRaw(final byte[] sealed)
    {
        final UnsafeBuffer datagram = new UnsafeBuffer(sealed.clone());
        final int bodyBytes = envelope.open(UdpEnvelope.FROM_SESSION, datagram, sealed.length);
        bodiesReceived += bodyBytes > DatagramFormat.HEADER_BYTES ? 1 : 0;
        final DatagramPath.Verdict verdict =
            path.onDatagram(datagram, UdpEnvelope.BODY_OFFSET, bodyBytes, clock.nanoTime());
        assertNotEquals(DatagramPath.Verdict.MALFORMED, verdict);
        if (verdict == DatagramPath.Verdict.NEWEST && UdpEnvelope.challengeOf(datagram, bodyBytes) != 0)
        {
            challenge = UdpEnvelope.challengeOf(datagram, bodyBytes);
            path.acknowledge(clock.nanoTime());
        }
    }

    /** Receives a message from the connection. */
    void onRead(final byte[] message)
    {
        final int templateId = FrameSchema.templateId(new UnsafeBuffer(message), 0);
        if (templateId == SessionNumberingDecoder.TEMPLATE_ID)
        {
            final SessionNumberingDecoder numbering = new SessionNumberingDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderDecoder());
            path.onNumbering(numbering.nextSeq(), numbering.lastDatagram());
            path.acknowledge(clock.nanoTime()); // The first probe may have overtaken PlayerNumbering.
        }
        else if (!DatagramPath.isNumbered(templateId) || path.onRead(clock.nanoTime()))
        {
            messages.accept(message);
        }
    }

    @Override
    public void write(final DirectBuffer from, final int offset, final int length)
    {
        connection.accept(copyOf(from, offset, length));
    }

    @Override
    public void writeNumbering(final long next, final int lastPacket)
    {
        write(buffer, 0, new PlayerNumberingEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).nextSeq(next).limit());
    }

    @Override
    public void transmit(final DirectBuffer body, final int length)
    {
        toNode.accept(copyOf(buffer, 0, envelope.seal(UdpEnvelope.FROM_PLAYER, body, length, challenge, buffer)));
    }

    @Override
    public boolean receive(final DirectBuffer from, final int offset, final int length)
    {
        messages.accept(copyOf(from, offset, length));
        return true;
    }

    private static byte[] copyOf(final DirectBuffer from, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        from.getBytes(offset, bytes);
        return bytes;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(sockets);
    }
}
