package io.muster.session.match;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferTicketDecoder;
import io.muster.codecs.QueueChangedEncoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.SubmitTicketEncoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketStatusDecoder;
import io.muster.codecs.UserSeatedEncoder;
import io.muster.codecs.WithdrawTicketDecoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Matchmaking on the dispatchers and hooks of the agent. The simulation tests the rules of tickets. */
class TicketHandlerTest
{
    private static final long QUEUE = Keyword.of("duel");
    private static final int MATCH_NODE_ID = 9;

    private final SessionFixture fixture = new SessionFixture();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private RawPlayer player;

    @BeforeEach
    void openTicket()
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final QueueChangedEncoder queue = new QueueChangedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queue(QUEUE).version(1).timeoutMs(600_000).state(QueueState.OPEN);
        queue.rangesCount(1).next().low(Long.MIN_VALUE).nodeId(MATCH_NODE_ID);
        queue.previousCount(0);
        fixture.backend.enqueueEvent(buffer, queue.encodedLength());
        player = fixture.loggedIn(500);
        assertEquals(TicketState.SENT, submit(player));
        assertEquals(OfferTicketDecoder.TEMPLATE_ID, fixture.packet().templateId());
    }

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldWithdrawTheTicketOfAClosedConnection()
    {
        player.close();

        awaitWithdrawal();
    }

    @Test
    void shouldCloseTheTicketOfASeatedUser()
    {
        fixture.master.seated(500, 0, 1, 70);

        awaitWithdrawal();
    }

    @Test
    void shouldForgetTheEndedTicketsOfAnEarlierConnectionInTheSlot()
    {
        fixture.master.seated(500, 0, 1, 70);
        awaitWithdrawal();
        player.close();
        fixture.command();

        assertEquals(TicketState.SENT, submit(fixture.loggedIn(501)));
    }

    @Test
    void shouldKeepAndAcceptTicketsOnASeatThatKeepsThem()
    {
        final RawPlayer other = fixture.loggedIn(501);
        seatInArea(500);
        seatInArea(501);

        assertEquals(TicketState.SENT, submit(player));
        assertEquals(TicketState.SENT, submit(other));
        assertTrue(fixture.backend.packets.stream()
            .noneMatch((packet) -> packet.templateId() == WithdrawTicketDecoder.TEMPLATE_ID));
    }

    /** Returns when the session node has attached the seat. */
    private void seatInArea(final long userId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        fixture.backend.packets.clear();
        fixture.backend.enqueueEvent(buffer, new UserSeatedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(userId).eventSeq(1).instanceId(70).gameNodeId(8).keepsTicket(BooleanType.TRUE).encodedLength());
        fixture.await(() -> fixture.backend.packets.stream()
            .anyMatch((packet) -> packet.templateId() == AttachSeatDecoder.TEMPLATE_ID));
    }

    private void awaitWithdrawal()
    {
        fixture.await(() -> fixture.backend.packets.stream().anyMatch((packet) ->
            packet.templateId() == WithdrawTicketDecoder.TEMPLATE_ID && packet.nodeId() == MATCH_NODE_ID));
    }

    private TicketState submit(final RawPlayer sender)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final SubmitTicketEncoder submit = new SubmitTicketEncoder().wrapAndApplyHeader(buffer, 0, header).ticketId(1);
        submit.queuesCount(1).next().queue(QUEUE);
        submit.partyCount(0);
        final DirectBuffer attributes = new PlayerAttributes().encode();
        submit.putAttributes(attributes, 0, attributes.capacity());
        sender.sendMessage(Arrays.copyOf(buffer.byteArray(), submit.limit()));
        final byte[] status = fixture.expectMessage(sender, TicketStatusDecoder.TEMPLATE_ID).bytes();
        return new TicketStatusDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(status), 0, new MessageHeaderDecoder()).state();
    }
}
