package io.muster.session;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.DetachSeatDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.codecs.UserDetachDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserLeaveDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.session.key.UserKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LoginHandlerTest
{
    private SessionFixture rig = new SessionFixture();

    @AfterEach
    void close()
    {
        rig.close();
    }

    @Test
    void shouldSendTheListOfSessionNodesAtCheckIn()
    {
        rig.master.nodeUp(4, NodeKind.SESSION);
        rig.master.nodeUp(5, NodeKind.SESSION);
        rig.master.nodeUp(9, NodeKind.GAME);
        rig.master.nodeGone(5);
        rig.step();

        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.checkIn(1));
        final SessionNodesDecoder.NodesDecoder nodes =
            rig.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID).sessionNodes().nodes();

        assertEquals(2, nodes.count());
        assertEquals(SessionFixture.NODE_ID, nodes.next().nodeId());
        assertEquals(rig.gateway.tcpPort(), nodes.tcpPort());
        assertEquals(rig.gateway.webSocketPort(), nodes.webSocketPort());
        assertEquals("127.0.0.1", nodes.host());
        assertEquals(4, nodes.next().nodeId());
        assertEquals("host-4", nodes.host());
        assertEquals("10.0.0.9:40", rig.backend.gameNodes.get(9));
    }

    @Test
    void shouldLogAGuestInAndResumeItWithItsKey()
    {
        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.login(77, "ada"));
        final UserEnterDecoder command = rig.awaitUserEnter();
        assertEquals(77, command.clientId());
        assertEquals(0, command.userId());
        assertEquals(0, command.eventSeq());
        assertEquals("ada", command.name());
        rig.master.entered(command.connectionId(), 500, 6, 8);

        final ReceivedMessage welcomeMessage = rig.expectMessage(player, WelcomeDecoder.TEMPLATE_ID);
        final WelcomeDecoder welcome = welcomeMessage.welcome();
        assertEquals(500, welcome.userId());
        assertEquals(6, welcome.requestSeq());
        assertEquals(8, welcome.eventSeq());
        assertEquals(0, welcome.instanceId());
        assertEquals(2_000, welcome.heartbeatMs());
        assertEquals(UserKeys.KEY_BYTES, welcomeMessage.key().length);

        final RawPlayer other = rig.connect().sendMessage(PlayerFrameEncoder.resume(8, welcomeMessage.key()));
        final UserEnterDecoder proven = rig.awaitUserEnter();
        assertEquals(500, proven.userId());
        assertEquals(8, proven.eventSeq());
        assertEquals(ScriptedMaster.CLUSTER_ID, proven.clusterId());
        assertEquals(501, proven.keyGeneration());
        assertEquals("", proven.name());
        rig.master.entered(proven.connectionId(), 500, 6, 8);
        rig.expectMessage(other, WelcomeDecoder.TEMPLATE_ID);
        rig.expectClosing(player, RefusalCode.USER_MOVED);
    }

    @Test
    void shouldRefuseExpiredAndForgedKeys()
    {
        final UserKeys ours = new UserKeys(List.of(SessionFixture.SECRET), 1_000);
        final RawPlayer player = rig.connect();

        player.sendMessage(PlayerFrameEncoder.resume(0, ours.sign(500, 1, 2,
            System.currentTimeMillis() - 1)));
        rig.expectRefused(player, RefusalCode.KEY_EXPIRED);
        player.sendMessage(PlayerFrameEncoder.resume(0, new UserKeys(List.of(new byte[32]), 1_000).sign(500, 1, 2,
            Long.MAX_VALUE)));
        rig.expectRefused(player, RefusalCode.KEY_FORGED);
        player.sendMessage(PlayerFrameEncoder.resume(0, new byte[3]));
        rig.expectRefused(player, RefusalCode.KEY_FORGED);
        player.sendMessage(PlayerFrameEncoder.resume(0, ours.sign(500, 1, 2, Long.MAX_VALUE)));
        assertEquals(500, rig.awaitUserEnter().userId());
    }

    /** Else a key of an earlier user with the same id would open the new one. */
    @Test
    void shouldGiveEachNewUserAnotherKeyGeneration()
    {
        rig.connect().sendMessage(PlayerFrameEncoder.login(1, "ada"));
        final long first = rig.awaitUserEnter().keyGeneration();
        rig.connect().sendMessage(PlayerFrameEncoder.login(2, "bob"));
        final UserEnterDecoder second = rig.awaitUserEnter();

        assertNotEquals(first, second.keyGeneration());
        assertEquals(0, second.clusterId());
    }

    @Test
    void shouldRefuseInvalidNames()
    {
        final RawPlayer player = rig.connect();

        player.sendMessage(PlayerFrameEncoder.login(1, ""));
        rig.expectRefused(player, RefusalCode.NAME_EMPTY);
        player.sendMessage(PlayerFrameEncoder.login(1, "x".repeat(33)));
        rig.expectRefused(player, RefusalCode.NAME_TOO_LONG);
        player.sendMessage(PlayerFrameEncoder.login(1, "x".repeat(10_000)));
        rig.expectRefused(player, RefusalCode.NAME_TOO_LONG);
        player.sendMessage(PlayerFrameEncoder.login(1, new byte[]{ 'a', (byte)0xC3 }));
        rig.expectRefused(player, RefusalCode.NAME_MALFORMED);
        player.sendMessage(PlayerFrameEncoder.login(1, "bell\u0007"));
        rig.expectRefused(player, RefusalCode.NAME_MALFORMED);
        assertTrue(rig.backend.commands.isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = { "NAME_TAKEN", "USERS_FULL", "USER_UNKNOWN" })
    void shouldForwardARefusedLoginAndAcceptAnotherOne(final RefusalCode code)
    {
        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.login(1, "ada"));
        rig.master.refusedUser(rig.awaitUserEnter().connectionId(), code);
        rig.expectRefused(player, code);

        player.sendMessage(PlayerFrameEncoder.login(1, "bob"));
        assertEquals("bob", rig.awaitUserEnter().name());
    }

    @Test
    void shouldRefuseASecondLogin()
    {
        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.login(1,
            "ada")).sendMessage(PlayerFrameEncoder.login(1, "ada"));
        rig.expectRefused(player, RefusalCode.ALREADY_LOGGED_IN);
        rig.command();

        final RawPlayer other = rig.loggedIn(600);
        other.sendMessage(PlayerFrameEncoder.resume(0, new byte[56]));
        rig.expectRefused(other, RefusalCode.ALREADY_LOGGED_IN);
    }

    @Test
    void shouldRefuseMessagesThatNeedALogin()
    {
        final RawPlayer player = rig.connect();

        assertEquals(4, refusalOf(player, PlayerFrameEncoder.create(4, "arena", 0)).requestSeq());
        assertEquals(5, refusalOf(player, PlayerFrameEncoder.join(5, 1)).requestSeq());
        assertEquals(6, refusalOf(player, PlayerFrameEncoder.leave(6, 1)).requestSeq());
        assertEquals(7, refusalOf(player, PlayerFrameEncoder.find(7, "arena", 1)).queryId());
        assertEquals(8, refusalOf(player, PlayerFrameEncoder.describeUser(8)).queryId());
        refusalOf(player, PlayerFrameEncoder.input(1, 1, 0, 10));
        refusalOf(player, PlayerFrameEncoder.outputAck(1, 1));
        refusalOf(player, PlayerFrameEncoder.logout());
        assertTrue(rig.backend.commands.isEmpty());
        assertTrue(rig.backend.packets.isEmpty());
    }

    private RefusedDecoder refusalOf(final RawPlayer player, final byte[] message)
    {
        player.sendMessage(message);
        return rig.expectRefused(player, RefusalCode.NOT_LOGGED_IN);
    }

    @Test
    void shouldCloseAConnectionThatDoesNotLogIn()
    {
        restart("session.loginMax", "200ms");
        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.checkIn(1));
        rig.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);
        rig.advance(201);
        rig.expectClosing(player, RefusalCode.LOGIN_TOO_LATE);
    }

    @Test
    void shouldCloseAConnectionWhenTheMasterDoesNotReply()
    {
        restart("session.enterMax", "200ms");
        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.login(1, "ada"));
        final long connectionId = rig.awaitUserEnter().connectionId();
        rig.advance(201);
        rig.expectClosing(player, RefusalCode.MASTER_UNAVAILABLE);

        // The reply arrives late: the master must be notified that the connection is closed.
        rig.master.entered(connectionId, 500, 0, 0);
        assertDetach(rig.command(), 500, connectionId);
    }

    @Test
    void shouldDetachTheUserOfALostConnection()
    {
        final RawPlayer player = rig.connect();
        final long connectionId = rig.logIn(player, 500);
        player.close();

        assertDetach(rig.command(), 500, connectionId);
    }

    @Test
    void shouldRetryToDetachUsersWhileTheWindowIsFull()
    {
        final RawPlayer first = rig.connect();
        final long firstId = rig.logIn(first, 500);
        final RawPlayer second = rig.connect();
        final long secondId = rig.logIn(second, 501);
        rig.backend.isWindowFull = true;
        first.close();
        awaitUsers(1);
        second.close();
        awaitUsers(0);
        assertTrue(rig.backend.commands.isEmpty());

        rig.backend.isWindowFull = false;

        assertDetach(rig.command(), 500, firstId);
        assertDetach(rig.command(), 501, secondId);
    }

    @Test
    void shouldCloseTheConnectionOfAUserThatMoved()
    {
        final RawPlayer player = rig.connect();
        final long connectionId = rig.logIn(player, 500);
        rig.master.moved(connectionId, 500);

        rig.expectClosing(player, RefusalCode.USER_MOVED);
        assertTrue(rig.backend.commands.isEmpty(), "the user is not detached");
    }

    @Test
    void shouldLogOut()
    {
        final RawPlayer player = rig.connect();
        final long connectionId = rig.logIn(player, 500);
        player.sendMessage(PlayerFrameEncoder.logout());
        final FakeBackend.SentMessage command = rig.command();
        assertEquals(UserLeaveDecoder.TEMPLATE_ID, command.templateId());
        player.sendMessage(PlayerFrameEncoder.describeUser(1));
        rig.expectRefused(player, RefusalCode.NOT_LOGGED_IN);
        rig.master.left(connectionId, 500);

        rig.expectClosing(player, RefusalCode.LOGGED_OUT);
        assertTrue(rig.backend.commands.isEmpty());
    }

    @Test
    void shouldDelayLoginsUntilThisNodeIsRegistered()
    {
        rig.backend.isRegistered = false;
        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.login(1, "ada"));
        rig.await(() -> count("frames_received_total") == 1);
        // The agent handles frames in order, so the refusal proves that the login waits.
        rig.expectRefused(player.sendMessage(PlayerFrameEncoder.login(1, "ada")), RefusalCode.ALREADY_LOGGED_IN);
        assertTrue(rig.backend.commands.isEmpty());

        rig.backend.isRegistered = true;
        rig.awaitInTime(() -> !rig.backend.commands.isEmpty());
        rig.master.entered(rig.awaitUserEnter().connectionId(), 500, 0, 0);

        rig.expectMessage(player, WelcomeDecoder.TEMPLATE_ID);
    }

    /** The master has detached the user, which may be used by a thief of its key. */
    @Test
    void shouldCloseAConnectionWhoseKeysAreRevoked()
    {
        final RawPlayer player = rig.connect();
        final long connectionId = rig.logIn(player, 500);
        rig.master.seated(500, 0, 1, 44);
        assertEquals(AttachSeatDecoder.TEMPLATE_ID, rig.packet().templateId());
        rig.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);

        rig.master.refusedUser(connectionId, RefusalCode.KEY_EXPIRED);
        rig.expectClosing(player, RefusalCode.KEY_EXPIRED);
        assertEquals(DetachSeatDecoder.TEMPLATE_ID, rig.packet().templateId());
    }

    @Test
    void shouldNotifyAllPlayersWhenItStops()
    {
        final RawPlayer user = rig.loggedIn(500);
        final RawPlayer stranger = rig.connect().sendMessage(PlayerFrameEncoder.checkIn(1));
        rig.expectMessage(stranger, SessionNodesDecoder.TEMPLATE_ID); // The agent knows the connection.
        rig.stop();

        assertTrue(rig.backend.isClosed);
        rig.expectClosing(user, RefusalCode.NODE_STOPPING);
        rig.expectClosing(stranger, RefusalCode.NODE_STOPPING);
    }

    @ParameterizedTest
    @ValueSource(strings = { "ada", "Zoë", "山田太郎", "O'Neil Jr." })
    void shouldForwardCleanNamesUnchanged(final String name)
    {
        rig.connect().sendMessage(PlayerFrameEncoder.login(1, name));
        assertArrayEquals(name.getBytes(StandardCharsets.UTF_8),
            rig.awaitUserEnter().name().getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldForwardTheCleanedNameWithAKeyThatDoesNotDependOnCase()
    {
        rig.connect().sendMessage(PlayerFrameEncoder.login(1, " \uFF21da\u00A0 Lovelace "));
        final UserEnterDecoder cleaned = rig.awaitUserEnter();
        final long keyHigh = cleaned.nameKeyHigh();
        assertEquals("Ada Lovelace", cleaned.name());

        rig.connect().sendMessage(PlayerFrameEncoder.login(2, "ADA LOVELACE"));
        final UserEnterDecoder upperCase = rig.awaitUserEnter();
        assertEquals(keyHigh, upperCase.nameKeyHigh());
        assertEquals("ADA LOVELACE", upperCase.name());
    }

    @Test
    void shouldGiveEachConnectionAUniqueId()
    {
        final long first = rig.logIn(rig.connect(), 500);
        final RawPlayer second = rig.connect();
        final long secondId = rig.logIn(second, 501);
        second.close();
        rig.command();
        final long third = rig.logIn(rig.connect(), 502);

        assertFalse(first == secondId || secondId == third || first == third);
    }

    private long count(final String counter)
    {
        return rig.count(counter);
    }

    private void restart(final String... overrides)
    {
        rig.close();
        rig = new SessionFixture(overrides);
    }

    private static void assertDetach(final FakeBackend.SentMessage sent, final long userId, final long connectionId)
    {
        assertEquals(UserDetachDecoder.TEMPLATE_ID, sent.templateId());
        final UserDetachDecoder detach =
            new UserDetachDecoder().wrapAndApplyHeader(sent.buffer(), 0, new MessageHeaderDecoder());
        assertEquals(userId, detach.userId());
        assertEquals(connectionId, detach.connectionId());
    }

    @Test
    void shouldLogOutAPlayerThatClosesItsOutputAfterLogout()
    {
        final RawPlayer player = rig.loggedIn(500);
        player.sendMessage(PlayerFrameEncoder.logout()).endOutput();

        assertEquals(UserLeaveDecoder.TEMPLATE_ID, rig.command().templateId());
        rig.await(() -> rig.count("connections") == 0);
        rig.step();
        assertTrue(rig.backend.commands.isEmpty(), "a user that has left is not detached");
    }

    private void awaitUsers(final int users)
    {
        rig.await(() -> rig.agent.features().players.users() == users);
        rig.advance(10);
        rig.step();
        assertEquals(users, count("users"));
    }
}
