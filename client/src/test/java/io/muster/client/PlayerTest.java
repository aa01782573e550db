package io.muster.client;

import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeSessionNode;
import io.muster.client.fake.FrameFault;
import io.muster.codecs.CheckInDecoder;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.LogoutDecoder;
import io.muster.codecs.PlayerHeartbeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResumeDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Login, heartbeats and resume of a player. */
class PlayerTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final FakeServers servers = fixture.servers;
    private final FakeSessionNode first = fixture.first;
    private final FakeSessionNode second = fixture.second;
    private final RecordingListener listener = fixture.listener;
    private final Player player = fixture.player;

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRequestAndStoreTheListOfSessionNodes()
    {
        fixture.login();

        assertEquals(List.of(first.address(), second.address()), fixture.client.sessionNodes());
        assertEquals(1, first.received(CheckInDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldTryTheNextNodeWhenOneDoesNotRespond()
    {
        first.close();
        try (Client client = PlayerFixture.clientOf(first, second))
        {
            final Player player = client.player(listener);
            player.login("ada");
            fixture.await(client, () -> player.state() == PlayerState.ATTACHED);

            assertEquals(second.address().tcpPort(), player.sessionNode().tcpPort());
        }
    }

    @Test
    void shouldReportTheReasonOfARefusedLogin()
    {
        player.login("taken");
        fixture.await(() -> player.state() == PlayerState.CLOSED);

        assertEquals(List.of("closed NAME_TAKEN"), listener.calls);
        assertEquals("no: NAME_TAKEN", listener.sentence);
    }

    @Test
    void shouldKeepTheSameUserWhenTheReplyToALoginIsLost()
    {
        first.next(LoginDecoder.TEMPLATE_ID, FrameFault.CUT_AFTER);

        fixture.login();

        assertEquals(1, servers.users.size());
        assertEquals(List.of("resumed"), listener.calls);
    }

    @Test
    void shouldResumeOnAnotherNodeWhenItsNodeFails()
    {
        fixture.joinArena();
        first.close();
        fixture.await(() -> listener.calls.contains("resumed"));

        assertEquals(second.address().tcpPort(), player.sessionNode().tcpPort());
        assertEquals(servers.user().instance.instanceId(), player.instanceId());
    }

    @Test
    void shouldReconnectAfterThreeHeartbeatIntervalsWithoutAFrame()
    {
        fixture.login();
        first.isHanging = true;
        fixture.advance(1_400);
        assertEquals(PlayerState.ATTACHED, player.state());
        fixture.advance(200);
        fixture.await(() -> listener.calls.contains("resumed"));

        assertEquals("disconnected HEARTBEAT_MISSED", listener.calls.get(1));
        assertEquals(second.address().tcpPort(), player.sessionNode().tcpPort());
    }

    @Test
    void shouldKeepAnIdleConnectionOpenWithHeartbeats()
    {
        fixture.login();
        for (int i = 0; i < 20; i++)
        {
            fixture.advance(260);
        }

        assertEquals(List.of("welcome"), listener.calls);
        assertTrue(first.received(PlayerHeartbeatDecoder.TEMPLATE_ID) >= 18);
        assertTrue(player.roundTripNs() > 0);
    }

    @Test
    void shouldLogInAgainWhenItsUserIsDeleted()
    {
        fixture.joinArena();
        final long userId = player.userId();
        servers.users.clear();
        first.cutAll();
        fixture.await(() -> listener.calls.contains("replaced USER_UNKNOWN"));
        fixture.await(() -> player.state() == PlayerState.ATTACHED);

        assertNotEquals(userId, player.userId());
        assertEquals(0, player.instanceId());
        assertEquals(1, player.rooms().create("arena"));
    }

    @Test
    void shouldKeepItsUserWhenOnlyItsKeyHasExpired()
    {
        fixture.joinArena();
        final long userId = player.userId();
        servers.expireKey = true;
        first.cutAll();
        fixture.await(() -> listener.calls.contains("resumed"));
        fixture.await(() -> listener.calls.lastIndexOf("attached") > listener.calls.indexOf("resumed"));

        assertEquals(userId, player.userId());
        assertEquals(servers.user().instance.instanceId(), player.instanceId());
        assertEquals(1, listener.calls.stream().filter("granted 1"::equals).count());
    }

    @Test
    void shouldNotReconnectWhenItsUserIsConnectedElsewhere()
    {
        fixture.login();
        servers.close(servers.user(), RefusalCode.USER_MOVED);
        fixture.await(() -> player.state() == PlayerState.CLOSED);

        assertEquals(List.of("welcome", "closed USER_MOVED"), listener.calls);
    }

    @Test
    void shouldReturnOnceIfItsOwnLateResumeMayHaveClosedItsConnection()
    {
        fixture.login();
        second.next(ResumeDecoder.TEMPLATE_ID, FrameFault.CUT_BEFORE);
        servers.close(servers.user(), RefusalCode.NODE_STOPPING);
        fixture.await(() -> listener.calls.contains("resumed"));

        servers.close(servers.user(), RefusalCode.USER_MOVED);
        fixture.await(() -> listener.calls.stream().filter("resumed"::equals).count() == 2);
        servers.close(servers.user(), RefusalCode.USER_MOVED);

        fixture.await(() -> listener.calls.contains("closed USER_MOVED"));
    }

    @Test
    void shouldConnectToAnotherNodeWhenItsNodeStops()
    {
        fixture.login();
        servers.close(servers.user(), RefusalCode.NODE_STOPPING);
        fixture.await(() -> listener.calls.contains("resumed"));

        assertEquals(List.of("welcome", "disconnected NODE_STOPPING", "resumed"), listener.calls);
        assertEquals(second.address().tcpPort(), player.sessionNode().tcpPort());
    }

    /** A stopping node disconnects all its players at once. Others would refuse logins if all came at the same time. */
    @Test
    void shouldSpreadThePlayersOfAStoppingNodeOverTime()
    {
        final List<Player> players = new ArrayList<>();
        for (int i = 0; i < 20; i++)
        {
            players.add(fixture.client.player(listener));
            players.get(i).login("player-" + i);
        }
        fixture.await(() -> players.stream().allMatch((it) -> it.state() == PlayerState.ATTACHED));
        servers.users.values().forEach((user) -> servers.close(user, RefusalCode.NODE_STOPPING));
        fixture.await(() -> players.stream().noneMatch((it) -> it.state() == PlayerState.ATTACHED));

        fixture.advance(500);
        final long early = players.stream().filter((it) -> it.state() != PlayerState.WAITING).count();
        assertTrue(early >= 2 && early <= 18, early + " of 20 players came back within half a second");
        fixture.advance(500);
        fixture.await(() -> players.stream().allMatch((it) -> it.state() == PlayerState.ATTACHED));
    }

    @Test
    void shouldResumeTheSameUserAfterAClose()
    {
        fixture.joinArena();
        player.close();
        assertEquals(PlayerState.CLOSED, player.state());

        fixture.login();

        assertEquals(servers.user().userId, player.userId());
        assertEquals(servers.user().instance.instanceId(), player.instanceId());
    }

    @Test
    void shouldEndALogoutThatReachesNoNode()
    {
        fixture.login();
        servers.nodes.forEach(FakeSessionNode::close);
        fixture.await(() -> player.state() != PlayerState.ATTACHED);

        player.logout();
        fixture.idle(20);
        assertNotEquals(PlayerState.CLOSED, player.state());
        fixture.idle(20);

        assertEquals(PlayerState.CLOSED, player.state());
    }

    @Test
    void shouldFailARequestOfTheGuildWhenThePlayerIsClosed()
    {
        fixture.loginToAccount();
        final CompletableFuture<Void> applied = player.guild().apply(5);

        player.close();

        assertTrue(fixture.refusalOf(applied).isOutcomeUnknown());
    }

    @Test
    void shouldLogOutEvenIfTheReplyIsLost()
    {
        fixture.login();
        first.next(LogoutDecoder.TEMPLATE_ID, FrameFault.CUT_AFTER);
        player.logout();
        fixture.await(() -> player.state() == PlayerState.CLOSED);

        assertEquals("closed LOGGED_OUT", listener.calls.get(listener.calls.size() - 1));
        assertEquals(0, servers.users.size());
    }

    @Test
    void shouldCloseAConnectionWithMalformedFrames()
    {
        loseConnectionBy(bytesOf(20, 0xEB51, 5, 901), RefusalCode.FRAME_MALFORMED);
        loseConnectionBy(bytesOf(13, 0xEB50, 5, 901), RefusalCode.FRAME_MALFORMED);
        loseConnectionBy(bytesOf(1 << 20, 0xEB50, 5, 901), RefusalCode.FRAME_TOO_LARGE);
        loseConnectionBy(bytesOf(20, 0xEB50, 5, 900), RefusalCode.SCHEMA_FOREIGN);
        loseConnectionBy(bytesOf(20, 0xEB50, 999, 901), RefusalCode.TEMPLATE_UNKNOWN);
        loseConnectionBy(bytesOf(20, 0xEB50, 3, 901), RefusalCode.TEMPLATE_UNKNOWN);
        loseConnectionBy(bytesOf(20, 0xEB50, 22, 901), RefusalCode.FRAME_MALFORMED);
    }

    private void loseConnectionBy(final ByteBuffer bytes, final RefusalCode code)
    {
        listener.calls.clear();
        if (player.state() == PlayerState.IDLE)
        {
            fixture.login();
        }
        fixture.await(() -> player.state() == PlayerState.ATTACHED);
        servers.nodes.forEach((node) -> node.connections.forEach((it) -> it.sendRaw(bytes.duplicate())));
        fixture.await(() -> listener.calls.contains("disconnected " + code));
        assertTrue(listener.sentence.length() > 20, listener.sentence);
    }

    private static ByteBuffer bytesOf(
        final int length, final int encodingType, final int templateId, final int schemaId)
    {
        final UnsafeBuffer header = new UnsafeBuffer(new byte[8]);
        header.putShort(2, (short)templateId);
        header.putShort(4, (short)schemaId);
        return ByteBuffer.allocate(20)
            .putInt(length).putShort((short)encodingType).put(header.byteArray()).putInt(0).putShort((short)0).flip();
    }
}
