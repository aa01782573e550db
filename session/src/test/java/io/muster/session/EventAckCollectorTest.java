package io.muster.session;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.UserAckDecoder;
import io.muster.codecs.UserDetachDecoder;
import io.muster.codecs.UserRequestDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Acknowledgements of mailbox messages. They are commands in the log, so they are collected. */
class EventAckCollectorTest
{
    private final SessionFixture fixture = new SessionFixture(
        "session.requestRate", "1000", "session.playRate", "1000");
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldSendOneAcknowledgementForSeveralMessages()
    {
        final RawPlayer player = fixture.loggedIn(500);
        send(player, 1, 3);
        player.sendMessage(PlayerFrameEncoder.eventAck(1)).sendMessage(
            PlayerFrameEncoder.eventAck(2)).sendMessage(PlayerFrameEncoder.eventAck(3));
        awaitAck(3);
        fixture.advance(1_980);
        fixture.step();
        assertTrue(fixture.backend.commands.isEmpty(), "the acknowledgement is delayed");

        fixture.advance(30);
        final UserAckDecoder ack = userAck();
        assertEquals(500, ack.userId());
        assertEquals(3, ack.eventSeq());
        fixture.advance(2_010);
        fixture.step();
        assertTrue(fixture.backend.commands.isEmpty());
    }

    @Test
    void shouldSendAnAcknowledgementOfManyMessagesAtOnce()
    {
        final RawPlayer player = fixture.loggedIn(500);
        send(player, 1, 16);
        player.sendMessage(PlayerFrameEncoder.eventAck(16));
        awaitAck(16);
        fixture.advance(10); // One sweep, which is far less than the delay.

        assertEquals(16, userAck().eventSeq());
    }

    @Test
    void shouldAcknowledgeWithTheNextRequest()
    {
        final RawPlayer player = fixture.loggedIn(500);
        send(player, 1, 2);
        player.sendMessage(PlayerFrameEncoder.eventAck(2)).sendMessage(PlayerFrameEncoder.join(3, 70));

        final UserRequestDecoder request =
            new UserRequestDecoder().wrapAndApplyHeader(fixture.command().buffer(), 0, header);
        assertEquals(2, request.ackedEventSeq());
    }

    @Test
    void shouldSendAcknowledgementsBeforeItDetachesTheUser()
    {
        final RawPlayer player = fixture.loggedIn(500);
        send(player, 1, 2);
        player.sendMessage(PlayerFrameEncoder.eventAck(2));
        fixture.await(() -> fixture.count("frames_received_total") == 2);
        player.close();

        assertEquals(2, userAck().eventSeq());
        assertEquals(UserDetachDecoder.TEMPLATE_ID, fixture.command().templateId());
    }

    @Test
    void shouldIgnoreTheAcknowledgementOfAMessageThatHasCrossedTheLogout()
    {
        final RawPlayer player = fixture.loggedIn(500);
        send(player, 1, 1);

        player.sendMessage(PlayerFrameEncoder.logout()).sendMessage(PlayerFrameEncoder.eventAck(1))
            .sendMessage(PlayerFrameEncoder.join(3, 70));

        assertEquals(3, fixture.expectRefused(player, RefusalCode.NOT_LOGGED_IN).requestSeq());
    }

    @Test
    void shouldRefuseAcknowledgementsOfUnknownMessages()
    {
        final RawPlayer player = fixture.connect().sendMessage(PlayerFrameEncoder.eventAck(0));
        fixture.expectRefused(player, RefusalCode.NOT_LOGGED_IN);
        fixture.logIn(player, 500);
        send(player, 1, 2);

        player.sendMessage(PlayerFrameEncoder.eventAck(3));
        fixture.expectRefused(player, RefusalCode.FRAME_MALFORMED);
        player.sendMessage(PlayerFrameEncoder.eventAck(-1));
        fixture.expectRefused(player, RefusalCode.FRAME_MALFORMED);
    }

    private void send(final RawPlayer player, final int firstEventSeq, final int lastEventSeq)
    {
        for (int eventSeq = firstEventSeq; eventSeq <= lastEventSeq; eventSeq++)
        {
            fixture.master.requestRefused(500, eventSeq, eventSeq, RefusalCode.INSTANCE_FULL);
            fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID);
        }
    }

    private void awaitAck(final long eventSeq)
    {
        fixture.await(() -> fixture.agent.features().players.byUser(500).ack.eventSeq() == eventSeq);
    }

    private UserAckDecoder userAck()
    {
        return new UserAckDecoder().wrapAndApplyHeader(fixture.command().buffer(), 0, header);
    }
}
