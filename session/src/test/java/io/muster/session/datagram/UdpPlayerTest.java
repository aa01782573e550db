package io.muster.session.datagram;

import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.DatagramsOfferedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.PlayerNumberingEncoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.codecs.SessionNumberingDecoder;
import io.muster.codecs.datagram.DatagramFormat;
import io.muster.codecs.datagram.UdpEnvelope;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A player that writes its datagrams by hand. Its connection belongs to another event loop than the port. The player
 * calls a second address of the machine, and takes replies only from that address.
 */
class UdpPlayerTest
{
    private static final long INSTANCE = 9;
    private static final long USER = 5;

    @AutoClose
    private final SessionFixture node = new SessionFixture("session.datagrams", "true", "session.eventLoops", "2",
        "session.udpPort", String.valueOf(freePort()), "session.udpHost", "0.0.0.0", "session.playerHost", "127.0.0.2");
    @AutoClose
    private DatagramChannel wifi;
    @AutoClose
    private DatagramChannel mobile;
    private RawPlayer player;
    private UdpEnvelope envelope;
    private int packet;
    private int echo;
    private long challenge;

    @BeforeEach
    void accept() throws IOException
    {
        node.loggedIn(USER + 1);
        player = node.seated(USER, INSTANCE);
        final DatagramsOfferedDecoder offer = new DatagramsOfferedDecoder().wrapAndApplyHeader(new UnsafeBuffer(
            node.expectMessage(player, DatagramsOfferedDecoder.TEMPLATE_ID).bytes()), 0, new MessageHeaderDecoder());
        final InetSocketAddress address = new InetSocketAddress(offer.host(), offer.port());
        final byte[] secret = new byte[UdpEnvelope.SECRET_BYTES];
        offer.getSecret(secret, 0, secret.length);
        envelope = new UdpEnvelope(secret);
        wifi = DatagramChannel.open().connect(address);
        mobile = DatagramChannel.open().connect(address);
        wifi.configureBlocking(false);
        mobile.configureBlocking(false);
        final UnsafeBuffer numbering = new UnsafeBuffer(new byte[16]);
        new PlayerNumberingEncoder().wrapAndApplyHeader(numbering, 0, new MessageHeaderEncoder()).nextSeq(1);
        player.sendMessage(numbering.byteArray());
        node.expectMessage(player, SessionNumberingDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldSendOnlyAChallengeToANewAddressAndThenFollowThePlayer()
    {
        prove(wifi);
        node.master.seatOutput(INSTANCE, USER, 1, "one");
        assertTrue(awaitBody(wifi) > DatagramFormat.HEADER_BYTES);

        final long first = challenge;
        send(mobile, datagram(0, 0));
        assertEquals(DatagramFormat.HEADER_BYTES, awaitBody(mobile));
        assertNotEquals(first, challenge);
        node.master.seatOutput(INSTANCE, USER, 2, "two");
        assertTrue(awaitBody(wifi) > DatagramFormat.HEADER_BYTES);
        assertNull(bodyOf(mobile));

        send(mobile, datagram(0, 0));
        node.await(() -> node.counters.value("datagrams_received_total") == packet);
        node.master.seatOutput(INSTANCE, USER, 3, "three");
        assertTrue(awaitBody(mobile) > DatagramFormat.HEADER_BYTES);
        assertNull(player.receive());
    }

    @Test
    void shouldApplyAnInputOnceAndCountBadDatagrams()
    {
        final byte[] valid = datagram(1, 2);
        final byte[] forged = valid.clone();
        forged[30] ^= 1;
        for (final byte[] bytes : new byte[][]{
            forged, Arrays.copyOf(valid, valid.length - 1), new byte[3], Arrays.copyOf(valid, 1_400), valid, valid })
        {
            send(wifi, bytes);
        }
        send(wifi, datagram(1, 3));

        for (int seq = 1; seq <= 3; seq++)
        {
            assertEquals(seq, new SeatInputDecoder()
                .wrapAndApplyHeader(node.packet().buffer(), 0, new MessageHeaderDecoder()).inputSeq());
        }
        assertEquals(2, node.counters.value("datagrams_forged_total"));
        assertEquals(2, node.counters.value("datagrams_malformed_total"));
        assertEquals(1, node.counters.value("datagrams_repeated_total"));
    }

    @Test
    void shouldDropAShortInitialPacketOfQuicWithoutAReply()
    {
        send(wifi, Arrays.copyOf(new byte[]{ (byte)0xC0, 0, 0, 0, 1, 20 }, 40));

        node.await(() -> node.counters.value("datagrams_malformed_total") == 1);
        assertNull(bodyOf(wifi));
    }

    @Test
    void shouldWriteAnUnacknowledgedOutputToTheConnectionAfterAStall()
    {
        prove(wifi);
        node.master.seatOutput(INSTANCE, USER, 1, "one");
        awaitBody(wifi);

        node.advance(400);

        node.expectMessage(player, OutputDecoder.TEMPLATE_ID);
        node.await(() -> node.counters.value("udp_players") == 0);
        assertEquals(1, node.counters.value("datagram_fallbacks_total"));
    }

    @Test
    void shouldWriteAnUnacknowledgedOutputBeforeClosing()
    {
        prove(wifi);
        node.master.seatOutput(INSTANCE, USER, 1, "one");
        awaitBody(wifi);

        player.send(new byte[16]);

        node.expectMessage(player, OutputDecoder.TEMPLATE_ID);
        node.expectMessage(player, ClosingDecoder.TEMPLATE_ID);
    }

    private void prove(final DatagramChannel socket)
    {
        send(socket, datagram(0, 0));
        awaitBody(socket);
        send(socket, datagram(0, 0));
        node.await(() -> node.counters.value("udp_players") == 1);
    }

    /** Returns the next datagram, with a range of inputs; 0 for none. */
    private byte[] datagram(final int first, final int last)
    {
        final ByteBuffer body = ByteBuffer.allocate(DatagramFormat.BODY_BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN)
            .putInt(++packet).putInt(echo).putInt(0).putInt(first).putShort((short)0);
        for (int seq = Math.max(1, first); seq <= last; seq++)
        {
            final byte[] input = PlayerFrameEncoder.input(INSTANCE, seq, 0, 4);
            body.putShort((short)input.length).put(input);
        }
        final UnsafeBuffer out = new UnsafeBuffer(new byte[UdpEnvelope.BYTES_MAX]);
        return Arrays.copyOf(out.byteArray(),
            envelope.seal(UdpEnvelope.FROM_PLAYER, new UnsafeBuffer(body), body.position(), challenge, out));
    }

    private int awaitBody(final DatagramChannel socket)
    {
        return node.await(() -> bodyOf(socket));
    }

    /** Returns the length of the body of the next datagram, or null. */
    private Integer bodyOf(final DatagramChannel socket)
    {
        final UnsafeBuffer in = new UnsafeBuffer(new byte[UdpEnvelope.BYTES_MAX]);
        try
        {
            final int length = socket.read(ByteBuffer.wrap(in.byteArray()));
            if (length == 0)
            {
                return null;
            }
            final int bodyBytes = envelope.open(UdpEnvelope.FROM_SESSION, in, length);
            echo = in.getInt(UdpEnvelope.BODY_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final long asked = UdpEnvelope.challengeOf(in, bodyBytes);
            challenge = asked == 0 ? challenge : asked;
            return bodyBytes;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void send(final DatagramChannel socket, final byte[] datagram)
    {
        try
        {
            socket.write(ByteBuffer.wrap(datagram));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static int freePort()
    {
        try (DatagramChannel socket = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0)))
        {
            return socket.socket().getLocalPort();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
