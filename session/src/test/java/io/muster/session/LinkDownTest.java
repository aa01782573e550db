package io.muster.session;

import io.muster.codecs.DetachSeatDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserLeaveDecoder;
import io.muster.codecs.UserRequestDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.session.key.UserKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The loss of the link. Players do not notice it, unless the master has deleted their users. */
class LinkDownTest
{
    private final SessionFixture fixture = new SessionFixture();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldAttachAllUsersAgainWithoutNotifyingThem()
    {
        final RawPlayer player = fixture.seated(500, 70);
        linkDown();
        player.sendMessage(PlayerFrameEncoder.input(70, 1, 0, 10)).sendMessage(PlayerFrameEncoder.create(3, "arena",
            0));
        fixture.packet();
        fixture.await(() -> fixture.count("frames_received_total") == 3);
        assertTrue(fixture.backend.commands.isEmpty());

        sweepRegistered();
        final UserEnterDecoder command = fixture.awaitUserEnter();
        assertEquals(500, command.userId());
        assertEquals(0, command.eventSeq(), "the player has acknowledged nothing");
        fixture.master.entered(command.connectionId(), 500, 0, 1, 70, 2);

        // The delayed request is sent and the seat attached again; the player receives no message about either.
        assertEquals(UserRequestDecoder.TEMPLATE_ID, fixture.command().templateId());
        fixture.packet();
        fixture.master.seated(500, 3, 2, 71);
        fixture.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldNotRepeatRequestsThatTheMasterHadApplied()
    {
        final RawPlayer player = fixture.loggedIn(500);
        player.sendMessage(PlayerFrameEncoder.create(3, "arena", 0));
        fixture.command();
        linkDown();
        sweepRegistered();
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 500, 3, 2);
        fixture.master.seated(500, 3, 2, 70);

        fixture.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);
        assertTrue(fixture.backend.commands.isEmpty());
        player.sendMessage(PlayerFrameEncoder.create(4, "arena", 0));
        assertEquals(UserRequestDecoder.TEMPLATE_ID, fixture.command().templateId());
    }

    @Test
    void shouldRepeatRequestsInOrderThatTheMasterHadNotApplied()
    {
        final RawPlayer player = fixture.loggedIn(500);
        for (int requestSeq = 1; requestSeq <= 4; requestSeq++)
        {
            player.sendMessage(PlayerFrameEncoder.join(requestSeq, 70));
        }
        fixture.await(() -> fixture.backend.commands.size() == 4);
        fixture.backend.commands.clear();
        linkDown();
        sweepRegistered();
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 500, 2, 0);

        assertEquals(3, requestSeqOf(fixture.command()));
        assertEquals(4, requestSeqOf(fixture.command()));
        fixture.step();
        assertTrue(fixture.backend.commands.isEmpty());
    }

    private static long requestSeqOf(final FakeBackend.SentMessage command)
    {
        return new UserRequestDecoder()
            .wrapAndApplyHeader(command.buffer(), 0, new MessageHeaderDecoder()).requestSeq();
    }

    @Test
    void shouldKeepTheLaterConnectionOfAUserThatResumesWithoutALink()
    {
        final RawPlayer first = fixture.loggedIn(500);
        linkDown();
        final byte[] key = new UserKeys(List.of(SessionFixture.SECRET), 1_000).sign(500, 1, 2,
            Long.MAX_VALUE);
        final RawPlayer second = fixture.connect().sendMessage(PlayerFrameEncoder.resume(0, key));
        fixture.expectClosing(first, RefusalCode.USER_MOVED);
        sweepRegistered();
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 500, 0, 0);

        fixture.expectMessage(second, WelcomeDecoder.TEMPLATE_ID);
        assertTrue(fixture.backend.commands.isEmpty());
    }

    @Test
    void shouldDisconnectUsersThatTheMasterHasDeleted()
    {
        final RawPlayer player = fixture.loggedIn(500);
        linkDown();
        sweepRegistered();
        fixture.master.refusedUser(fixture.awaitUserEnter().connectionId(), RefusalCode.USER_UNKNOWN);

        fixture.expectClosing(player, RefusalCode.USER_UNKNOWN);
    }

    @Test
    void shouldLogOutAPlayerThatRequestedItWithoutALink()
    {
        final RawPlayer player = fixture.connect();
        final long connectionId = fixture.logIn(player, 500);
        linkDown();
        player.sendMessage(PlayerFrameEncoder.logout());
        fixture.await(() -> fixture.count("frames_received_total") == 2);
        sweepRegistered();
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 500, 0, 0);

        assertEquals(UserLeaveDecoder.TEMPLATE_ID, fixture.command().templateId());
        fixture.master.left(connectionId, 500);
        fixture.expectClosing(player, RefusalCode.LOGGED_OUT);
    }

    @Test
    void shouldLogOutAPlayerThatDisconnectedWhileTheLinkWasDown()
    {
        final RawPlayer player = fixture.seated(500, 70);
        linkDown();
        player.sendMessage(PlayerFrameEncoder.logout()).endOutput();
        fixture.awaitFlushSeat();
        assertEquals(DetachSeatDecoder.TEMPLATE_ID, fixture.packet().templateId());
        fixture.await(() -> fixture.agent.features().players.connections() == 0);
        linkUp();
        assertLeave(500, 1);

        // The master has not applied the command when the link is lost again.
        linkDown();
        linkUp();
        assertLeave(500, 1);
        fixture.master.left(0, 500);
        fixture.step();
        linkDown();
        linkUp();
        assertTrue(fixture.backend.commands.isEmpty());
    }

    @Test
    void shouldSendALogoutAgainThatWasLostWithTheLink()
    {
        fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.logout()).endOutput();
        assertLeave(500, 1);
        fixture.await(() -> fixture.agent.features().players.connections() == 0);
        fixture.step();
        linkDown();
        linkUp();

        assertLeave(500, 1);
    }

    private void assertLeave(final long userId, final int attachment)
    {
        final FakeBackend.SentMessage command = fixture.command();
        assertEquals(UserLeaveDecoder.TEMPLATE_ID, command.templateId());
        final UserLeaveDecoder leave =
            new UserLeaveDecoder().wrapAndApplyHeader(command.buffer(), 0, new MessageHeaderDecoder());
        assertEquals(userId, leave.userId());
        assertEquals(attachment, leave.attachment());
    }

    /** The sweep attaches the users again. */
    private void sweepRegistered()
    {
        fixture.backend.isRegistered = true;
        fixture.advance(10);
    }

    private void linkUp()
    {
        fixture.backend.isRegistered = true;
        fixture.backend.enqueue((listener) -> listener.onRegistered(3_000));
        fixture.step();
    }

    private void linkDown()
    {
        fixture.backend.isRegistered = false;
        fixture.backend.enqueue((listener) -> listener.onDown(RefusalCode.LEASE_EXPIRED));
        fixture.step();
    }
}
