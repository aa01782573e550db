package io.muster.session;

import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserRequestDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SeatBarrierTest
{
    private final SessionFixture fixture = new SessionFixture();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldHoldLeaveAndLaterRequestsUntilTheSeatIsFlushed()
    {
        final RawPlayer player = fixture.seated(500, 70)
            .sendMessage(PlayerFrameEncoder.leave(1, 70, 9)).sendMessage(PlayerFrameEncoder.join(2, 71));

        assertEquals(9, fixture.awaitFlushSeat().inputSeq());
        assertNoCommand(player);

        fixture.master.seatFlushed(70, 500, 1);
        assertEquals(1, request().requestSeq());
        assertEquals(2, request().requestSeq());
    }

    @Test
    void shouldNameTheLastForwardedInputForAClientThatNamesNone()
    {
        fixture.seated(500, 70).sendMessage(PlayerFrameEncoder.input(70, 6, 0, 4))
            .sendMessage(PlayerFrameEncoder.leave(1, 70));

        assertEquals(6, fixture.awaitFlushSeat().inputSeq());
    }

    @Test
    void shouldRepeatFlushSeatAndGiveUpAfterThreeSeconds()
    {
        fixture.seated(500, 70).sendMessage(PlayerFrameEncoder.leave(1, 70));
        fixture.awaitFlushSeat();
        fixture.advance(2_900);
        fixture.awaitFlushSeat();
        assertTrue(fixture.backend.commands.isEmpty());

        fixture.advance(100);
        assertEquals(1, request().requestSeq());
        assertEquals(1, fixture.count("flushes_timed_out_total"));
    }

    @Test
    void shouldNotPassOnTheNumbersForAnEarlierConnection()
    {
        final RawPlayer player = fixture.seated(500, 70);
        fixture.master.packetAttachment = 0;
        fixture.master.seatAttached(70, 500, 3);
        fixture.master.packetAttachment = 1;
        fixture.master.seatAttached(70, 500, 4);

        assertEquals(4, fixture.expectMessage(player, AttachedDecoder.TEMPLATE_ID).attached().ackedInputSeq());
    }

    @Test
    void shouldNotFlushALaterSeatForARepeatedLeave()
    {
        final RawPlayer player = fixture.seated(500, 70);
        fixture.master.unseated(500, 1, 2, 70, SeatReason.LEFT);
        fixture.master.seated(500, 2, 3, 70);
        fixture.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID);
        fixture.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);
        fixture.backend.packets.clear();

        player.sendMessage(PlayerFrameEncoder.leave(1, 70));

        assertEquals(1, request().requestSeq());
        assertTrue(fixture.backend.packets.isEmpty());
    }

    @Test
    void shouldStopWaitingWhenTheSeatIsLost()
    {
        fixture.seated(500, 70).sendMessage(PlayerFrameEncoder.leave(1, 70));
        fixture.awaitFlushSeat();

        fixture.master.unseated(500, 0, 2, 70, SeatReason.GAME_NODE_LOST);

        assertEquals(1, request().requestSeq());
    }

    @Test
    void shouldForwardAWaitingLeaveBeforeItDetachesTheUser()
    {
        fixture.seated(500, 70).sendMessage(PlayerFrameEncoder.leave(1, 70)).endOutput();

        assertEquals(1, request().requestSeq());
        assertEquals("UserDetach", FRAMES.nameOf(fixture.command().templateId()));
    }

    @Test
    void shouldFlushAgainAfterALossOfTheLink()
    {
        final RawPlayer player = fixture.seated(500, 70).sendMessage(PlayerFrameEncoder.leave(1, 70));
        fixture.awaitFlushSeat();
        fixture.backend.enqueue((listener) -> listener.onDown(RefusalCode.LEASE_EXPIRED));
        fixture.master.seatFlushed(70, 500, 1);
        fixture.advance(10);
        fixture.master.entered(fixture.awaitUserEnter().connectionId(), 500, 0, 1, 70, 2);
        fixture.awaitFlushSeat();
        assertNoCommand(player);

        fixture.master.seatFlushed(70, 500, 1);
        assertEquals(1, request().requestSeq());
    }

    @Test
    void shouldHoldALogoutBehindALeaveAndForwardRepeatedInputs()
    {
        final RawPlayer player = fixture.seated(500, 70)
            .sendMessage(PlayerFrameEncoder.leave(1, 70)).sendMessage(PlayerFrameEncoder.logout());
        assertEquals(SeatReason.LEFT, fixture.awaitFlushSeat().reason());
        assertNoCommand(player);

        fixture.master.seatFlushed(70, 500, 1);
        assertEquals(1, request().requestSeq());
        assertEquals("UserLeave", FRAMES.nameOf(fixture.command().templateId()));
    }

    @Test
    void shouldDeliverTheLastOutputsBeforeTheClosingOfAKick()
    {
        final RawPlayer player = fixture.seated(500, 70);
        fixture.master.left(fixture.agent.features().players.byUser(500).connectionId(), 500, RefusalCode.KICKED, "");
        assertEquals(SeatReason.USER_GONE, fixture.awaitFlushSeat().reason());

        fixture.master.seatOutput(70, 500, 1, "farewell");
        fixture.master.seatFlushed(70, 500, 1);

        fixture.expectMessage(player, OutputDecoder.TEMPLATE_ID);
        fixture.expectClosing(player, RefusalCode.KICKED);
        assertTrue(fixture.backend.commands.isEmpty(), "a deleted user is not detached");
    }

    /** An input that reaches the game node shows that the agent has handled all earlier frames. */
    private void assertNoCommand(final RawPlayer player)
    {
        player.sendMessage(PlayerFrameEncoder.input(70, 1, 0, 4));
        assertEquals("SeatInput", FRAMES.nameOf(fixture.packet().templateId()));
        assertTrue(fixture.backend.commands.isEmpty());
    }

    private UserRequestDecoder request()
    {
        return new UserRequestDecoder().wrapAndApplyHeader(fixture.command().buffer(), 0, new MessageHeaderDecoder());
    }
}
