package io.muster.game.worker;

import io.muster.codecs.AssignStandbyEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.KeepSeatsEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SeatOutputDecoder;
import io.muster.codecs.StartStandbyEncoder;
import io.muster.codecs.TakeOverEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.standby.Standbys;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests a player that is away from a busy game with its own grace time. It has room for 32 events. */
class OwnGraceTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int BOB = 12;
    private static final int BOBS_NODE = 2;
    private static final int EVENT_BYTES = 1008;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WorkerFixture primary = new WorkerFixture(WorkerFixture.LIMITS);
    private final WorkerFixture standby = new WorkerFixture(WorkerFixture.LIMITS);
    private int events;

    /** The first event is sent to Bob, who does not acknowledge it. */
    @BeforeEach
    void seatTwoPlayers()
    {
        primary.scriptedGames.graceSeconds = 30;
        standby.scriptedGames.graceSeconds = 30;
        primary.start(GAME, "parrot", 2);
        primary.offer(GAME, ANN, 0, "ann");
        primary.offer(GAME, BOB, 1, "bob");
        primary.attach(1, GAME, ANN, 1, 0);
        primary.attach(BOBS_NODE, GAME, BOB, 1, 0);
        run(200);
        broadcast(1);
    }

    @Test
    void shouldKeepTheSeatAndTheNewestEventsWithoutAGapInTheNumbers()
    {
        primary.detach(GAME, BOB, 1);
        broadcast(199);

        assertEquals(firstAnd(170, 200), eventsOfBob(primary));
        assertEquals(168, primary.counted.outputsDiscarded.get());
        assertEquals(2, primary.counted.seatsTaken.get());
        assertTrue(primary.counted.bufferBytes.get() < 200 * EVENT_BYTES);
    }

    @Test
    void shouldHaveRoomForNewEventsWhileThePlayerCatchesUp()
    {
        primary.detach(GAME, BOB, 1);
        broadcast(31);
        primary.attach(BOBS_NODE, GAME, BOB, 2, 0);
        broadcast(8);
        assertEquals(2, primary.counted.seatsTaken.get());

        broadcast(1);
        assertEquals(1, primary.counted.seatsOverrun.get());
    }

    @Test
    void shouldKeepTheEventsThatALostSessionNodeMayHaveDelivered()
    {
        primary.messages.buffer.putInt(0, BOBS_NODE);
        primary.channel.events().write(WorkerChannel.NODE_GONE, primary.messages.buffer, 0, Integer.BYTES);
        broadcast(99);

        assertEquals(firstAnd(2, 32), eventsOfBob(primary));
    }

    @Test
    void shouldDiscardTheSameEventsOnTheStandby()
    {
        primary.detach(GAME, BOB, 1);
        broadcast(19);
        standby.event(new StartStandbyEncoder().wrapAndApplyHeader(standby.messages.buffer, 0, header)
            .instanceId(GAME).epoch(1).nodeId(11).playEndpoint("").limit());
        primary.event(new AssignStandbyEncoder().wrapAndApplyHeader(primary.messages.buffer, 0, header)
            .instanceId(GAME).epoch(1).nodeId(12).playEndpoint("").limit());
        broadcast(44);

        final KeepSeatsEncoder seats =
            new KeepSeatsEncoder().wrapAndApplyHeader(standby.messages.buffer, 0, header).instanceId(GAME);
        seats.usersCount(2).next().userId(ANN).isAttached(BooleanType.TRUE)
            .next().userId(BOB).isAttached(BooleanType.FALSE);
        run(100);
        standby.event(seats.limit());
        standby.event(new TakeOverEncoder().wrapAndApplyHeader(standby.messages.buffer, 0, header)
            .instanceId(GAME).commandCount(0).limit());

        assertEquals(firstAnd(34, 64), eventsOfBob(standby));
        assertEquals(0, standby.counted.standbysDiverged.get());
    }

    /** Lets Ann cause one event in each tick, and acknowledge the earlier events. */
    private void broadcast(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            final String text = "b" + ++events;
            primary.input(GAME, ANN, events, events - 1,
                (text + " ".repeat(EVENT_BYTES - text.length())).getBytes(StandardCharsets.US_ASCII));
            run(100);
        }
    }

    private void run(final int ms)
    {
        for (int i = 0; i < ms; i++)
        {
            advance(primary, standby);
            advance(standby, primary);
        }
    }

    private static void advance(final WorkerFixture node, final WorkerFixture peer)
    {
        node.advance(1);
        node.channel.toPlayers().read((nodeId, packet, index, length) ->
        {
            if (Standbys.isPacket(FrameSchema.templateId(packet, index)))
            {
                peer.channel.fromPlayers().write(1, packet, index, length);
            }
        });
    }

    /** Lets Bob return, and returns the number and the text of each event that he gets. */
    private static List<String> eventsOfBob(final WorkerFixture node)
    {
        node.summary = OwnGraceTest::eventOf;
        node.attach(BOBS_NODE, GAME, BOB, 2, 0);
        node.advance(300);
        return node.packets().stream().filter((packet) -> packet.matches(BOBS_NODE + " .+"))
            .map((packet) -> packet.substring(2)).toList();
    }

    private static String eventOf(final DirectBuffer buffer, final int offset)
    {
        if (FrameSchema.templateId(buffer, offset) != SeatOutputDecoder.TEMPLATE_ID)
        {
            return "";
        }
        final SeatOutputDecoder output =
            new SeatOutputDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final byte[] payload = new byte[output.payloadLength()];
        output.getPayload(payload, 0, payload.length);
        return output.outputSeq() + " " + new String(payload, StandardCharsets.US_ASCII).trim();
    }

    private static List<String> firstAnd(final int from, final int to)
    {
        return IntStream.rangeClosed(1, to - from + 2)
            .mapToObj((seq) -> seq + " b" + (seq == 1 ? 1 : from + seq - 2)).toList();
    }
}
