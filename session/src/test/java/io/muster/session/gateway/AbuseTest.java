package io.muster.session.gateway;

import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SessionHeartbeatDecoder;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Malformed frames and other errors of players: each has a defined result, and no other player is affected. */
class AbuseTest
{
    private final SessionFixture fixture = new SessionFixture("session.badFrameRate", "10");
    private final RawPlayer bystander = fixture.loggedIn(1);

    @AfterEach
    void checkOtherPlayersAreUnaffected()
    {
        bystander.sendMessage(PlayerFrameEncoder.checkIn(1));
        fixture.expectMessage(bystander, SessionNodesDecoder.TEMPLATE_ID);
        fixture.close();
    }

    @Test
    void shouldAcceptFramesThatAreSplitAtAnyByte()
    {
        final byte[] bytes = PlayerFrameEncoder.framed(PlayerFrameEncoder.checkIn(1));
        for (int split = 1; split < bytes.length; split++)
        {
            final RawPlayer player = fixture.connect().send(Arrays.copyOf(bytes, split));
            final long received = fixture.count("frames_received_total");
            fixture.step();
            assertEquals(received, fixture.count("frames_received_total"));
            player.send(Arrays.copyOfRange(bytes, split, bytes.length));
            fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
            player.close();
        }
    }

    @Test
    void shouldAcceptFramesByteByByteAndSeveralAtOnce()
    {
        final RawPlayer player = fixture.connect();
        final ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(PlayerFrameEncoder.framed(PlayerFrameEncoder.checkIn(1)));
        all.writeBytes(PlayerFrameEncoder.framed(PlayerFrameEncoder.heartbeat(9)));
        all.writeBytes(PlayerFrameEncoder.framed(PlayerFrameEncoder.checkIn(2)));
        for (final byte single : all.toByteArray())
        {
            player.send(new byte[]{ single });
        }
        fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
        fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);

        player.send(all.toByteArray());
        fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
        fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldRefuseATruncatedMessageAndContinue()
    {
        final byte[] login = PlayerFrameEncoder.login(5, "ada");
        final RawPlayer player = fixture.connect();
        for (int length = 0; length < login.length; length += 3)
        {
            player.sendMessage(Arrays.copyOf(login, length));
            fixture.expectRefused(player, RefusalCode.FRAME_TRUNCATED);
        }
        player.sendMessage(PlayerFrameEncoder.checkIn(1));
        fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldRefuseTextLongerThanItsMessage()
    {
        final byte[] login = PlayerFrameEncoder.login(5, "ada");
        new UnsafeBuffer(login).putShort(MessageHeaderEncoder.ENCODED_LENGTH + LoginEncoder.BLOCK_LENGTH, (short)-1);

        fixture.expectRefused(fixture.connect().sendMessage(login), RefusalCode.FRAME_TRUNCATED);
    }

    @Test
    void shouldRefuseBytesAfterAMessage()
    {
        final byte[] login = PlayerFrameEncoder.login(5, "ada");

        fixture.expectRefused(
            fixture.connect().sendMessage(Arrays.copyOf(login, login.length + 1)), RefusalCode.FRAME_MALFORMED);
    }

    @Test
    void shouldRefuseAnUnknownTemplate()
    {
        for (final int templateId : new int[]{ 0, 2, 20, 50, 111, 0xFFFF })
        {
            final byte[] message = PlayerFrameEncoder.checkIn(1);
            new UnsafeBuffer(message).putShort(2, (short)templateId);
            fixture.expectRefused(fixture.connect().sendMessage(message), RefusalCode.TEMPLATE_UNKNOWN);
        }
    }

    @Test
    void shouldRefuseAForeignSchema()
    {
        final byte[] message = PlayerFrameEncoder.checkIn(1);
        new UnsafeBuffer(message).putShort(4, (short)902);

        fixture.expectRefused(fixture.connect().sendMessage(message), RefusalCode.SCHEMA_FOREIGN);
    }

    @ParameterizedTest
    @ValueSource(shorts = { 0, 1, 4, 5, 6 })
    void shouldTellAClientBeforeVersionSevenToUpdate(final short version)
    {
        final byte[] login = PlayerFrameEncoder.login(1, "ada");
        new UnsafeBuffer(login).putShort(6, version);

        final ClosingDecoder closing =
            fixture.expectMessage(fixture.connect().sendMessage(login), ClosingDecoder.TEMPLATE_ID).closing();

        assertEquals(RefusalCode.SCHEMA_FOREIGN, closing.code());
        assertEquals(
            "This client is too old for the server; update it to an SDK of Muster 0.5 or later", closing.sentence());
    }

    @Test
    void shouldServeAClientOfVersionSeven()
    {
        final byte[] checkIn = PlayerFrameEncoder.checkIn(1);
        new UnsafeBuffer(checkIn).putShort(6, (short)7);

        fixture.expectMessage(fixture.connect().sendMessage(checkIn), SessionNodesDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldAcceptALongerMessageOfALaterVersion()
    {
        final byte[] message = Arrays.copyOf(PlayerFrameEncoder.checkIn(1), 30);
        new UnsafeBuffer(message).putShort(0, (short)10);
        new UnsafeBuffer(message).putShort(6, (short)(SessionNodesDecoder.SCHEMA_VERSION + 1));

        fixture.expectMessage(fixture.connect().sendMessage(message), SessionNodesDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldCloseAConnectionWithAFrameAboveTheLimit()
    {
        fixture.expectClosing(fixture.connect().sendMessage(PlayerFrameEncoder.login(5, "x".repeat(20_000))),
            RefusalCode.FRAME_TOO_LARGE);
        fixture.expectClosing(
            fixture.connect().send(header(0xFFFF_FFFF, 0xEB50)), RefusalCode.FRAME_TOO_LARGE);
        fixture.expectClosing(
            fixture.connect().send(header(6 + 16 * 1024 + 1, 0xEB50)), RefusalCode.FRAME_TOO_LARGE);
    }

    @ParameterizedTest
    @ValueSource(ints = { 0, 1, 5 })
    void shouldCloseAConnectionWithAFrameShorterThanItsHeader(final int length)
    {
        fixture.expectClosing(fixture.connect().send(header(length, 0xEB50)), RefusalCode.FRAME_MALFORMED);
    }

    @Test
    void shouldCloseAConnectionWithAnotherEncoding()
    {
        fixture.expectClosing(fixture.connect().send(header(20, 0x5BE0)), RefusalCode.FRAME_MALFORMED);
        fixture.expectClosing(fixture.connect().send(
            "GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII)), RefusalCode.FRAME_MALFORMED);
    }

    @Test
    void shouldCloseAConnectionWithTooManyMalformedFrames()
    {
        final RawPlayer player = fixture.connect();
        final byte[] foreign = PlayerFrameEncoder.checkIn(1);
        new UnsafeBuffer(foreign).putShort(4, (short)902);
        // In one write, since the limit allows another frame every 100 ms.
        final ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int i = 0; i < 21; i++)
        {
            frames.writeBytes(PlayerFrameEncoder.framed(foreign));
        }
        player.send(frames.toByteArray());
        for (int i = 0; i < 20; i++)
        {
            fixture.expectRefused(player, RefusalCode.SCHEMA_FOREIGN);
        }
        fixture.expectClosing(player, RefusalCode.SCHEMA_FOREIGN);
    }

    @Test
    void shouldDeliverClosingToAPlayerThatKeepsSending()
    {
        final RawPlayer player = fixture.connect().send(header(20, 0x5BE0));
        final byte[] more = new byte[4_096];
        for (int i = 0; i < 64; i++)
        {
            player.trySend(ByteBuffer.wrap(more));
        }
        fixture.expectClosing(player, RefusalCode.FRAME_MALFORMED);
    }

    @Test
    void shouldSurviveRandomBytes()
    {
        final SplittableRandom random = new SplittableRandom(Long.getLong("seed", 20_261_121));
        for (int i = 0; i < 60; i++)
        {
            final byte[] garbage = new byte[1 + random.nextInt(3_000)];
            random.nextBytes(garbage);
            if (random.nextBoolean() && garbage.length > 20)
            {
                System.arraycopy(header(garbage.length, 0xEB50), 0, garbage, 0, 6);
            }
            final RawPlayer player = fixture.connect().send(garbage);
            fixture.step();
            player.close();
        }
    }

    @Test
    void shouldReplyToHeartbeatsAndSendItsOwn()
    {
        final SessionFixture quick = new SessionFixture("session.heartbeat", "400ms");
        try
        {
            final RawPlayer player = quick.connect().sendMessage(PlayerFrameEncoder.heartbeat(4_711));
            assertEquals(4_711, quick.await(player::receiveAny).heartbeat().clientNs());
            quick.advance(401);
            assertEquals(SessionHeartbeatDecoder.TEMPLATE_ID, quick.await(player::receiveAny).templateId());
            quick.advance(800);
            quick.expectClosing(player, RefusalCode.HEARTBEAT_MISSED);
        }
        finally
        {
            quick.close();
        }
    }

    private static byte[] header(final int length, final int encoding)
    {
        return ByteBuffer.allocate(6).putInt(length).putShort((short)encoding).array();
    }
}
