package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.node.Await;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.ReceivedMessage;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Limits for players. A player above a limit is the only one that notices it. */
class LimitsTest
{
    private SessionFixture fixture;

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldLimitEachKindOfFrameSeparately()
    {
        fixture = new SessionFixture("session.requestRate", "1");
        final RawPlayer player = fixture.loggedIn(500);
        player.sendMessage(PlayerFrameEncoder.join(1, 70)).sendMessage(PlayerFrameEncoder.join(2,
            70)).sendMessage(PlayerFrameEncoder.join(3, 70));
        assertEquals(3, fixture.expectRefused(player, RefusalCode.RATE_LIMITED).requestSeq());
        player.sendMessage(PlayerFrameEncoder.find(9, "arena", 1));
        fixture.query();
    }

    /** Players of one address share the limit, however many connections they have. */
    @Test
    void shouldLimitTheInstancesThatAnAddressCreates()
    {
        fixture = new SessionFixture("session.addressCreateRate", "1");
        final RawPlayer first = fixture.loggedIn(500);
        final RawPlayer second = fixture.loggedIn(501);
        final RawPlayer third = fixture.loggedIn(502);
        first.sendMessage(PlayerFrameEncoder.create(1, "arena", 2));
        fixture.command();
        second.sendMessage(PlayerFrameEncoder.create(1, "arena", 2));
        fixture.command();
        third.sendMessage(PlayerFrameEncoder.create(1, "arena", 2));
        assertEquals(1, fixture.expectRefused(third, RefusalCode.RATE_LIMITED).requestSeq());
        third.sendMessage(PlayerFrameEncoder.join(2, 70));
        fixture.command();
    }

    @Test
    void shouldLimitRepeatedCreatesOfAnAddressButNotTheFirstOfAnotherPlayer()
    {
        fixture = new SessionFixture("session.addressRepeatRate", "1");
        final RawPlayer churning = fixture.loggedIn(500);
        final RawPlayer other = fixture.loggedIn(501);
        for (int requestSeq = 1; requestSeq <= 3; requestSeq++)
        {
            churning.sendMessage(PlayerFrameEncoder.create(requestSeq, "arena", 2));
            fixture.command();
        }

        churning.sendMessage(PlayerFrameEncoder.create(4, "arena", 2));
        assertEquals(4, fixture.expectRefused(churning, RefusalCode.RATE_LIMITED).requestSeq());
        other.sendMessage(PlayerFrameEncoder.create(1, "arena", 2));
        fixture.command();
    }

    @Test
    void shouldRefuseConnectionsAboveTheLimit()
    {
        fixture = new SessionFixture("session.connectionsMax", "2", "session.addressConnectionsMax", "2");
        final RawPlayer first = fixture.loggedIn(500);
        fixture.loggedIn(501);
        fixture.expectClosing(fixture.connect(), RefusalCode.CONNECTIONS_FULL);
        fixture.advance(1_001); // The refused connection lingers.

        first.close();
        fixture.command();
        fixture.await(() -> fixture.count("connections") == 1);
        fixture.loggedIn(502);
    }

    @Test
    void shouldLimitTheConnectionsOfOneAddress()
    {
        fixture = new SessionFixture("session.addressConnectionsMax", "1");
        fixture.loggedIn(500);

        fixture.expectClosing(fixture.connect(), RefusalCode.CONNECTIONS_FULL);
    }

    @Test
    void shouldFreeTheSlotsOfClosedConnections()
    {
        fixture = new SessionFixture("session.connectionsMax", "4", "session.addressConnectionsMax", "4");
        for (int i = 0; i < 200; i++)
        {
            final RawPlayer player = fixture.connect();
            fixture.await(() -> fixture.count("connections") == 1);
            player.close();
            fixture.await(() -> fixture.count("connections") == 0);
        }

        for (int i = 0; i < 4; i++)
        {
            fixture.loggedIn(500 + i);
        }
    }

    @Test
    void shouldDisconnectAPlayerThatDoesNotRead()
    {
        fixture = new SessionFixture("session.outboundMax", "16k", "session.frameMax", "2k", "session.linger", "100ms");
        final RawPlayer slow = new RawPlayer(fixture.gateway.tcpPort(), 4_096);
        fixture.logIn(slow, 500);
        fixture.master.seated(500, 0, 1, 70);
        fixture.await(() ->
        {
            fixture.master.seatOutput(70, 500, 1, "x".repeat(4_000));
            return fixture.gateway.refusals().total(RefusalCode.CONSUMER_TOO_SLOW) == 1;
        });

        // The user is detached at once, and the connection closed soon, although the player never reads.
        fixture.command();
        fixture.advance(101);
        fixture.await(() -> fixture.count("connections") == 0);
        slow.close();
    }

    @Test
    void shouldSkipOnlyHeartbeatsForASlowPlayer()
    {
        fixture = new SessionFixture(
            "session.heartbeatRate", "100000", "session.frameRate", "100000", "session.outboundMax", "64m");
        final RawPlayer slow = new RawPlayer(fixture.gateway.tcpPort(), 65_536);
        fixture.logIn(slow, 500);
        fixture.master.seated(500, 0, 1, 70);
        fixture.await(() ->
        {
            fixture.master.seatOutput(70, 500, 1, "x".repeat(4_000));
            slow.trySend(ByteBuffer.wrap(PlayerFrameEncoder.framed(PlayerFrameEncoder.heartbeat(8))));
            return fixture.count("heartbeats_conflated_total") > 0;
        });
        assertEquals(0, fixture.gateway.refusals().total(RefusalCode.CONSUMER_TOO_SLOW));

        // Once the player reads, it receives all outputs and the reply to its last heartbeat.
        fixture.await(() ->
            fixture.count("outputs_total") - fixture.count("outputs_dropped_total") == countOutputs(slow));
        slow.close();
    }

    private int outputs;

    private int countOutputs(final RawPlayer player)
    {
        ReceivedMessage received = player.receive();
        while (received != null)
        {
            outputs += received.bytes().length > 4_000 ? 1 : 0;
            received = player.receive();
        }
        return outputs;
    }

    @Test
    void shouldNotDelayOtherPlayersDuringAFlood()
    {
        fixture = new SessionFixture("session.frameRate", "1000", "session.checkInRate", "100");
        final RawPlayer flooder = fixture.connect();
        final ByteBuffer flood = floodOf(20_000);
        final RawPlayer other = fixture.connect();
        flooder.trySend(flood);
        fixture.await(() -> fixture.count("connection_pauses_total") > 0);
        for (int i = 0; i < 50; i++)
        {
            flooder.trySend(flood);
            other.sendMessage(PlayerFrameEncoder.checkIn(1));
            fixture.expectMessage(other, SessionNodesDecoder.TEMPLATE_ID);
        }

        // No time has passed. The event loop has read the flooder's burst, and at most one more buffer of 16 KiB.
        final long framesMax = 2_000 + 16 * 1_024 / (flood.limit() / 20_000) + 1;
        final long flooded = fixture.count("frames_received_total") - 50;
        assertTrue(flooded <= framesMax, () -> "other players waited behind " + flooded + " frames");
        fixture.await(() ->
        {
            final ReceivedMessage received = flooder.receive();
            return received != null && received.templateId() == RefusedDecoder.TEMPLATE_ID;
        });
    }

    @Test
    void shouldResumeReadingAfterAPause()
    {
        fixture = new SessionFixture(
            "session.frameRate", "200", "session.heartbeatRate", "100000", "session.heartbeat", "60s");
        final RawPlayer player = fixture.connect();
        for (int i = 1; i <= 600; i++)
        {
            player.sendMessage(PlayerFrameEncoder.heartbeat(i));
        }
        fixture.await(() -> fixture.count("connection_pauses_total") > 0);
        fixture.advance(2_000);
        final ReceivedMessage last = fixture.await(() ->
        {
            final ReceivedMessage received = player.receiveAny();
            return received != null && received.heartbeat().clientNs() == 600 ? received : null;
        });
        assertEquals(600, last.heartbeat().clientNs());
    }

    @Test
    void shouldNotDisconnectAPausedPlayer()
    {
        fixture = new SessionFixture("session.frameRate", "100", "session.heartbeat", "100ms");
        final RawPlayer player = fixture.connect();
        for (int i = 0; i < 300; i++)
        {
            player.sendMessage(PlayerFrameEncoder.heartbeat(i));
        }
        fixture.await(() -> fixture.count("connection_pauses_total") > 0);
        player.sendMessage(PlayerFrameEncoder.checkIn(1));
        fixture.advance(2_000); // Ends the pause. The idle limit is 300 ms.

        ReceivedMessage received = fixture.await(player::receive);
        while (received.templateId() == RefusedDecoder.TEMPLATE_ID)
        {
            received = fixture.await(player::receive);
        }
        assertEquals(SessionNodesDecoder.TEMPLATE_ID, received.templateId(), received::toString);
    }

    @Test
    void shouldRefuseFramesWhileTheAgentIsTooSlow()
    {
        fixture = new SessionFixture(
            "session.inboundRing", "64k", "session.frameMax", "4k", "session.playRate", "1000");
        final RawPlayer player = fixture.connect();
        final byte[] input = PlayerFrameEncoder.input(1, 1, 0, 1_000);
        for (int i = 0; i < 80; i++)
        {
            player.sendMessage(input);
        }
        awaitWithoutAgent(() -> fixture.count("inbound_full_total") > 0);
        fixture.expectRefused(player, RefusalCode.RATE_LIMITED);
    }

    @Test
    void shouldNotifyTheAgentLaterOfAConnectionClosedWhileItWasSlow()
    {
        fixture = new SessionFixture(
            "session.inboundRing", "64k", "session.frameMax", "4k", "session.playRate", "1000");
        final RawPlayer disconnected = fixture.loggedIn(500);
        final RawPlayer player = fixture.connect();
        fixture.await(() -> fixture.count("connections") == 2);
        for (int i = 0; i < 80; i++)
        {
            player.sendMessage(PlayerFrameEncoder.input(1, 1, 0, 1_000));
        }
        awaitWithoutAgent(() -> fixture.count("inbound_full_total") > 0);
        disconnected.close();
        awaitWithoutAgent(() -> fixture.count("connections") == 1);

        fixture.command();
    }

    private static void awaitWithoutAgent(final BooleanSupplier condition)
    {
        Await.until(60, () -> "the event loop has acted without the agent", condition);
    }

    @Test
    void shouldServePlayersOnTwoEventLoops()
    {
        fixture = new SessionFixture("session.eventLoops", "2");
        for (int i = 0; i < 8; i++)
        {
            final RawPlayer player = fixture.loggedIn(500 + i);
            player.sendMessage(PlayerFrameEncoder.checkIn(1));
            fixture.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
        }
        fixture.stop();
        fixture.await(() -> fixture.gateway.refusals().total(RefusalCode.NODE_STOPPING) == 8);
    }

    private static ByteBuffer floodOf(final int frames)
    {
        final byte[] frame = PlayerFrameEncoder.framed(PlayerFrameEncoder.checkIn(1));
        final ByteBuffer flood = ByteBuffer.allocate(frames * frame.length);
        for (int i = 0; i < frames; i++)
        {
            flood.put(frame);
        }
        return flood.flip();
    }
}
