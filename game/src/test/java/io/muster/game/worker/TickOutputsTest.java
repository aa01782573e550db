package io.muster.game.worker;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.TickOutputsDecoder;
import io.muster.codecs.TickOutputsDecoder.DeliveriesDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Players 1 and 3 are connected to session node 1, and players 2 and 4 to session node 2. */
class TickOutputsTest
{
    private static final long GAME = 7;

    private final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS);

    @BeforeEach
    void seatFourPlayers()
    {
        fixture.start(GAME, "parrot", 4);
        for (int seat = 0; seat < 4; seat++)
        {
            fixture.offer(GAME, seat + 1, seat, "player " + seat);
            fixture.attach(1 + seat % 2, GAME, seat + 1, 1, 0);
        }
        fixture.work();
        fixture.packets();
    }

    @Test
    void shouldSendEachBroadcastOnceToEachSessionNode()
    {
        fixture.input(GAME, 1, 1, "b-one");
        fixture.input(GAME, 1, 2, "e-own");
        fixture.input(GAME, 1, 3, "B0-state");
        fixture.advance(100);

        assertEquals(List.of("1: 5 of b-onee-ownB0-state", "2: 4 of b-oneB0-state"), wholePackets());
    }

    @Test
    void shouldKeepTheOrderOfOutputsThatNeedSeveralPackets()
    {
        final List<String> expected = new ArrayList<>();
        for (int userId = 1; userId <= 3; userId += 2)
        {
            for (int seq = 1; seq <= 4; seq++)
            {
                final int length = 1_000 + 5 * userId + seq;
                fixture.input(GAME, userId, seq, "e".repeat(length));
                expected.add("1 output " + seq + "/4 " + length + " bytes");
            }
        }
        fixture.advance(100);

        assertEquals(expected, fixture.packets());
    }

    @Test
    void shouldKeepOutputsForTheNextTickWhileTheRingIsFull()
    {
        final RingBuffer ring = fixture.channel.toPlayers();
        while (ring.write(9, new UnsafeBuffer(new byte[56]), 0, 56))
        {
            Thread.onSpinWait();
        }
        fixture.input(GAME, 1, 1, "b!");
        fixture.advance(100);
        assertTrue(fixture.packets().stream().allMatch((packet) -> packet.startsWith("9")));

        fixture.advance(100);
        assertEquals(List.of("1: 2 of b!", "2: 2 of b!"), wholePackets());
    }

    @Test
    void shouldBeginWithTheSeatThatFoundNoRoom()
    {
        final RingBuffer ring = fixture.channel.toPlayers();
        while (ring.write(9, new UnsafeBuffer(new byte[56]), 0, 56))
        {
            Thread.onSpinWait();
        }
        fixture.input(GAME, 2, 1, "e!");
        fixture.advance(100);
        fixture.packets();

        fixture.input(GAME, 1, 1, "e?");
        fixture.advance(100);

        assertEquals(List.of("2: 1 of e!", "1: 1 of e?"), wholePackets());
    }

    /** Returns the session node, the number of deliveries and the payloads of each packet. */
    private List<String> wholePackets()
    {
        final List<String> sent = new ArrayList<>();
        while (fixture.channel.toPlayers().size() > 0)
        {
            fixture.channel.toPlayers().read(
                (nodeId, buffer, index, length) -> sent.add(nodeId + ": " + summary(buffer, index)));
        }
        return sent;
    }

    private static String summary(final DirectBuffer buffer, final int index)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, index);
        if (header.templateId() != TickOutputsDecoder.TEMPLATE_ID)
        {
            return MessageSummary.of(buffer, index);
        }
        final TickOutputsDecoder packet = new TickOutputsDecoder().wrapAndApplyHeader(buffer, index, header);
        final DeliveriesDecoder deliveries = packet.deliveries();
        deliveries.forEach(DeliveriesDecoder::sbeSkip);
        final UnsafeBuffer payloads = new UnsafeBuffer(0, 0);
        packet.wrapPayloads(payloads);
        return deliveries.count() + " of " + payloads.getStringWithoutLengthAscii(0, payloads.capacity());
    }
}
