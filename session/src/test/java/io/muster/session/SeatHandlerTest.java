package io.muster.session;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.DetachSeatDecoder;
import io.muster.codecs.InputBytesDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAckDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.TickOutputsEncoder;
import io.muster.codecs.UserDetachDecoder;
import io.muster.codecs.WelcomeDecoder;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SeatHandlerTest
{
    private final SessionFixture rig = new SessionFixture("session.attachRetry", "50ms");
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @AfterEach
    void close()
    {
        rig.close();
    }

    @Test
    void shouldRepeatAttachSeatUntilTheGameNodeReplies()
    {
        final RawPlayer player = rig.loggedIn(500);
        rig.master.seated(500, 0, 1, 70);
        rig.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);
        for (int i = 0; i < 3; i++)
        {
            final AttachSeatDecoder attach = nextAttach();
            assertEquals(70, attach.instanceId());
            assertEquals(500, attach.userId());
            assertEquals(0, attach.outputSeq());
            assertEquals(SessionFixture.NODE_ID, attach.nodeId());
            assertEquals(1, attach.attachment());
            rig.advance(i < 2 ? 50 : 0);
        }

        rig.master.seatAttached(70, 500, 4);
        final AttachedDecoder attached = rig.expectMessage(player, AttachedDecoder.TEMPLATE_ID).attached();
        assertEquals(70, attached.instanceId());
        assertEquals(4, attached.ackedInputSeq());
        assertTrue(rig.count("attaches_retried_total") >= 2);
    }

    @Test
    void shouldAttachAgainIfTheReplyHasOvertakenTheGrant()
    {
        final RawPlayer player = rig.loggedIn(500);
        rig.master.userSeated(500, 0, 1, 70);
        nextAttach();
        rig.master.seatAttached(70, 500, 0);
        rig.expectMessage(player, AttachedDecoder.TEMPLATE_ID);

        rig.master.seatGranted(500, 0, 1, 70);

        rig.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);
        assertEquals(70, nextAttach().instanceId());
    }

    @Test
    void shouldDropTheCopiesOfInputsThatPrecedeWelcome()
    {
        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.login(1, "ada"))
            .sendMessage(PlayerFrameEncoder.input(70, 1, 0, 4)).sendMessage(PlayerFrameEncoder.checkIn(1));
        final long connectionId = rig.awaitUserEnter().connectionId();
        rig.expectMessage(player, SessionNodesDecoder.TEMPLATE_ID);

        rig.master.entered(connectionId, 500, 0, 0);

        rig.expectMessage(player, WelcomeDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldAttachTheSeatOfAResumedUser()
    {
        final RawPlayer player = rig.connect().sendMessage(PlayerFrameEncoder.login(1, "ada"));
        rig.master.entered(rig.awaitUserEnter().connectionId(), 500, 2, 9, 70, 5);
        final WelcomeDecoder welcome = rig.expectMessage(player, WelcomeDecoder.TEMPLATE_ID).welcome();
        assertEquals(70, welcome.instanceId());
        assertEquals("connect-four", welcome.gameType());
        assertEquals(1, welcome.seat());
        assertEquals(2, welcome.seatsMax());
        final AttachSeatDecoder attach = nextAttach();
        assertEquals(5, attach.attachment());
        assertEquals(0, attach.outputSeq());

        // Events that the user has missed are sent again, and do not change the seat.
        rig.master.seated(500, 1, 7, 69);
        rig.master.unseated(500, 0, 8, 69, SeatReason.INSTANCE_ENDED);
        rig.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);
        rig.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID);
        player.sendMessage(PlayerFrameEncoder.input(70, 1, 0, 4));
        assertEquals(70, nextInput().instanceId());
    }

    @Test
    void shouldCopyThePayloadsOfATickToTheirPlayers()
    {
        final RawPlayer ada = rig.seated(500, 70);
        final RawPlayer bob = rig.seated(501, 70);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final TickOutputsEncoder packet =
            new TickOutputsEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).instanceId(70);
        packet.deliveriesCount(4)
            .next().userId(500).eventSeq(0).seq(2).key((short)255).payloadLength(1) // Of an earlier seat.
            .next().userId(500).eventSeq(9).seq(3).ackedInputSeq(6).tick(12).key((short)255).payloadLength(3)
            .next().userId(501).eventSeq(9).seq(8).previousStateSeq(7).key((short)4).payloadOffset(2).payloadLength(1)
            .next().userId(501).eventSeq(9).payloadOffset(2).payloadLength(2); // Beyond the payloads.
        rig.backend.enqueuePacket(buffer, packet.putPayloads(new byte[]{ 1, 2, 3 }, 0, 3).encodedLength());

        final OutputDecoder output = rig.expectMessage(ada, OutputDecoder.TEMPLATE_ID).output();
        assertEquals(List.of(70L, 3L, 6L, 12L),
            List.of(output.instanceId(), output.outputSeq(), output.ackedInputSeq(), output.tick()));
        assertEquals(3, output.payloadLength());
        final StateDecoder state = rig.expectMessage(bob, StateDecoder.TEMPLATE_ID).state();
        assertEquals(List.of(8L, 7L, 4L), List.of(state.stateSeq(), state.previousStateSeq(), (long)state.key()));
        assertEquals(3, state.buffer().getByte(state.limit() + StateDecoder.payloadHeaderLength()));
        assertEquals(1, rig.count("messages_unknown_total"));
    }

    @Test
    void shouldForwardInputsAndOutputs()
    {
        final RawPlayer player = rig.seated(500, 70).sendMessage(PlayerFrameEncoder.input(70, 6, 2, 40));
        final SeatInputDecoder input = nextInput();
        assertEquals(70, input.instanceId());
        assertEquals(500, input.userId());
        assertEquals(6, input.inputSeq());
        assertEquals(2, input.ackedOutputSeq());
        assertEquals(40, input.payloadLength());

        rig.master.seatOutput(70, 500, 3, "a board");
        final OutputDecoder output = rig.expectMessage(player, OutputDecoder.TEMPLATE_ID).output();
        assertEquals(70, output.instanceId());
        assertEquals(3, output.outputSeq());
        assertEquals(3, output.ackedInputSeq());
        assertEquals(12, output.tick());
        final byte[] payload = new byte[output.payloadLength()];
        output.getPayload(payload, 0, payload.length);
        assertEquals("a board", new String(payload, StandardCharsets.US_ASCII));

        player.sendMessage(PlayerFrameEncoder.outputAck(70, 3));
        final SeatAckDecoder ack = new SeatAckDecoder().wrapAndApplyHeader(rig.packet().buffer(), 0, header);
        assertEquals(70, ack.instanceId());
        assertEquals(500, ack.userId());
        assertEquals(3, ack.outputSeq());
    }

    @Test
    void shouldReportTheAcknowledgedOutputAfterALossOfTheLink()
    {
        final RawPlayer player = rig.seated(500, 70).sendMessage(PlayerFrameEncoder.outputAck(70, 33));
        rig.packet();
        rig.backend.enqueue((listener) -> listener.onDown(RefusalCode.LEASE_EXPIRED));
        rig.advance(10);
        rig.master.entered(rig.awaitUserEnter().connectionId(), 500, 0, 1, 70, 2);

        final AttachSeatDecoder attach = nextAttach();
        assertEquals(33, attach.outputSeq());
        assertEquals(2, attach.attachment());
        assertNull(player.receive());
    }

    @Test
    void shouldDetachTheSeatOfALostConnection()
    {
        rig.seated(500, 70).close();

        final FakeBackend.SentMessage sent = rig.packet();
        assertEquals(9, sent.nodeId());
        assertEquals(DetachSeatDecoder.TEMPLATE_ID, sent.templateId());
        final DetachSeatDecoder detach = new DetachSeatDecoder().wrapAndApplyHeader(sent.buffer(), 0, header);
        assertEquals(70, detach.instanceId());
        assertEquals(500, detach.userId());
        assertEquals(1, detach.attachment());
    }

    @Test
    void shouldRetryToDetachASeatUnderBackPressure()
    {
        final RawPlayer player = rig.seated(500, 70);
        rig.backend.pressedNodeId = 9;
        player.close();
        assertEquals(UserDetachDecoder.TEMPLATE_ID, rig.command().templateId());
        rig.step();
        assertTrue(rig.backend.packets.isEmpty());

        rig.backend.pressedNodeId = 0;
        rig.step();
        assertEquals(DetachSeatDecoder.TEMPLATE_ID, rig.packet().templateId());
        rig.step();
        assertTrue(rig.backend.packets.isEmpty(), "it is sent once");
    }

    @Test
    void shouldForwardWhichMailboxMessagesAPlayerHadReceived()
    {
        final RawPlayer player = rig.seated(500, 70);
        player.sendMessage(PlayerFrameEncoder.input(70, 1, 0, 4));
        assertEquals(1, nextInput().eventSeq(), "the player sends none, so it is the one of the seat");
        rig.master.unseated(500, 0, 2, 70, SeatReason.LEFT);
        rig.master.seated(500, 0, 3, 70);
        rig.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID);
        rig.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);
        assertEquals(3, nextAttach().eventSeq());

        player.sendMessage(PlayerFrameEncoder.inputAfter(1, 70, 2));
        assertEquals(1, nextInput().eventSeq(), "the player sent it before it received the new seat");
    }

    @Test
    void shouldDropLatePacketsOfAnEarlierSeatInTheSameInstance()
    {
        final RawPlayer player = rig.seated(500, 70);
        rig.master.unseated(500, 0, 2, 70, SeatReason.LEFT);
        rig.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID);
        rig.master.seated(500, 0, 3, 70);
        rig.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);

        rig.master.packetEventSeq = 1;
        rig.master.seatAttached(70, 500, 9);
        rig.master.seatOutput(70, 500, 9, "earlier");
        rig.master.seatRefused(70, 500, RefusalCode.NOT_SEATED);
        rig.master.packetEventSeq = 3;
        rig.master.seatOutput(70, 500, 1, "present");

        assertEquals(1, rig.expectMessage(player, OutputDecoder.TEMPLATE_ID).output().outputSeq());
    }

    @Test
    void shouldRefuseInputsForAnotherInstance()
    {
        final RawPlayer player = rig.seated(500, 70).sendMessage(PlayerFrameEncoder.input(71, 1, 0,
            4)).sendMessage(PlayerFrameEncoder.outputAck(72, 1));

        rig.expectRefused(player, RefusalCode.NOT_SEATED);
        rig.expectRefused(player, RefusalCode.NOT_SEATED);
        assertTrue(rig.backend.packets.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "INSTANCE_ENDED, INSTANCE_ENDED", "GAME_NODE_LOST, GAME_NODE_LOST", "LEFT, NOT_SEATED",
        "REMOVED_BY_GAME, NOT_SEATED" })
    void shouldRefuseInputsWithTheReasonOfTheLostSeat(final SeatReason reason, final RefusalCode code)
    {
        final RawPlayer player = rig.seated(500, 70);
        rig.master.unseated(500, 0, 2, 70, reason);
        assertEquals(reason, rig.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID).seatClosed().reason());
        player.sendMessage(PlayerFrameEncoder.input(70, 1, 0, 4));

        rig.expectRefused(player, code);
        assertTrue(rig.backend.packets.isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = { "NOT_SEATED", "INSTANCE_ENDED", "INPUTS_TOO_MANY", "PAYLOAD_TOO_LARGE", "OUTPUTS_OVERRUN" })
    void shouldForwardTheRefusalOfAGameNode(final RefusalCode code)
    {
        final RawPlayer player = rig.seated(500, 70);
        rig.master.seatRefused(70, 500, code);

        rig.expectRefused(player, code);
    }

    @Test
    void shouldRefuseAPayloadThatIsTooLarge()
    {
        final int bytesMax = InputBytesDecoder.lengthMaxValue();
        final RawPlayer player = rig.seated(500, 70).sendMessage(PlayerFrameEncoder.input(70, 1, 0, bytesMax + 1));
        rig.expectRefused(player, RefusalCode.PAYLOAD_TOO_LARGE);
        player.sendMessage(PlayerFrameEncoder.input(70, 1, 0, bytesMax));

        assertEquals(bytesMax, nextInput().payloadLength());
    }

    @Test
    void shouldDropPacketsForPlayersWithoutThatSeat()
    {
        final RawPlayer player = rig.seated(500, 70);
        rig.master.seatOutput(71, 500, 1, "another instance");
        rig.master.seatOutput(70, 501, 1, "another user");
        rig.master.seatAttached(71, 500, 1);
        rig.master.seatRefused(71, 500, RefusalCode.INPUTS_TOO_MANY);
        rig.await(() -> rig.count("packets_stray_total") == 4);

        assertNull(player.receive());
    }

    @Test
    void shouldDropAnOutputAboveTheLimit()
    {
        final RawPlayer player = rig.seated(500, 70);
        rig.master.seatOutput(70, 500, 1, "x".repeat(4_097));
        rig.master.seatOutput(70, 500, 1, "x".repeat(4_096));

        assertEquals(4_096, rig.expectMessage(player, OutputDecoder.TEMPLATE_ID).output().payloadLength());
        assertEquals(1, rig.count("messages_unknown_total"));
    }

    @Test
    void shouldKeepGameNodesWhileTheLinkIsDown()
    {
        rig.master.nodeUp(9, NodeKind.GAME);
        rig.master.nodeUp(10, NodeKind.GAME);
        rig.backend.enqueue((listener) -> listener.onDown(RefusalCode.LEASE_EXPIRED));
        rig.backend.enqueue((listener) -> listener.onRegistered(3_000));
        rig.master.nodeUp(9, NodeKind.GAME);
        rig.step();
        assertEquals(2, rig.backend.gameNodes.size());

        rig.master.nodeGone(10);
        rig.step();
        assertEquals("10.0.0.9:40", rig.backend.gameNodes.get(9));
        assertNull(rig.backend.gameNodes.get(10));
    }

    private AttachSeatDecoder nextAttach()
    {
        final FakeBackend.SentMessage sent = rig.packet();
        assertEquals(AttachSeatDecoder.TEMPLATE_ID, sent.templateId());
        assertEquals(9, sent.nodeId());
        return new AttachSeatDecoder().wrapAndApplyHeader(sent.buffer(), 0, header);
    }

    private SeatInputDecoder nextInput()
    {
        await(SeatInputDecoder.TEMPLATE_ID);
        return new SeatInputDecoder().wrapAndApplyHeader(rig.packet().buffer(), 0, header);
    }

    /** Ignores repeated AttachSeat packets. */
    private void await(final int templateId)
    {
        rig.await(() ->
        {
            rig.backend.packets.removeIf((sent) -> sent.templateId() == AttachSeatDecoder.TEMPLATE_ID);
            return !rig.backend.packets.isEmpty();
        });
        assertEquals(templateId, rig.backend.packets.element().templateId());
    }
}
