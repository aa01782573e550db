package io.muster.game.worker;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SeatAckEncoder;
import io.muster.codecs.SeatStateDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.samples.TypedArenaType;
import io.muster.node.play.LocalPeers;
import io.muster.node.play.TickPace;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The parts of a worker that concern front nodes and typed acknowledgements. */
class FrontWorkerTest
{
    private static final long MS = 1_000_000;
    private static final long INSTANCE = 1;
    private static final long ADA = 500;

    private final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS, new TypedArenaType());

    @Test
    void shouldKeepInputsAndRunNoTickWhileItsSessionNodeIsBehind()
    {
        final LocalPeers local = new LocalPeers();
        fixture.worker.join(local);
        seat("parrot");
        local.pace.setSessionBehind(() -> true);
        fixture.input(INSTANCE, ADA, 1, 0, new byte[]{ 'e' });

        fixture.advance(500);
        assertEquals(0, fixture.counted.inputsApplied.get());
        assertEquals(MS, fixture.worker.timerNs(), "the worker neither spins nor oversleeps");

        local.pace.setSessionBehind(() -> false);
        fixture.work();
        assertEquals(1, fixture.counted.inputsApplied.get());
    }

    @Test
    void shouldTickWhenTheInputsAreReadOrTheWaitIsOver()
    {
        final LocalPeers local = new LocalPeers();
        final TickPace.Reader loop = local.pace.addReader();
        loop.setGathering(true);
        fixture.worker.join(local);
        fixture.start(INSTANCE, "parrot", 2);
        fixture.work();
        fixture.worker.timerNs();

        fixture.stall(1);
        assertEquals(0, fixture.counted.ticks.get());
        loop.onRead(MS);
        local.pace.poll(MS, () -> true);
        assertTrue(fixture.worker.hasUrgent());
        fixture.work();
        assertEquals(1, fixture.counted.ticks.get());
        assertFalse(fixture.worker.hasUrgent());

        fixture.stall(102);
        assertEquals(1, fixture.counted.ticks.get());
        fixture.stall(1);
        assertEquals(2, fixture.counted.ticks.get());
    }

    @Test
    void shouldSleepWithoutInstances()
    {
        final LocalPeers local = new LocalPeers();
        local.pace.addReader();
        fixture.worker.join(local);
        fixture.stall(60_000);
        local.pace.poll(60_000 * MS, () -> true);

        assertEquals(Long.MAX_VALUE, fixture.worker.timerNs());
        assertFalse(fixture.worker.hasUrgent());
    }

    @Test
    void shouldBaseTheNextDeltaOnTheTickOfAnAcknowledgement()
    {
        seat("typed-arena");
        fixture.summary = FrontWorkerTest::baseOfDelta;
        fixture.advance(200);
        assertEquals("1 base 0, input 0", lastPacket());

        ackTick(3);
        fixture.advance(50);
        assertEquals("1 base 3, input 0", lastPacket());
        assertEquals(0, fixture.counted.inputsApplied.get());

        fixture.input(INSTANCE, ADA, 1, 0, new byte[]{ 0, 4, 0 });
        fixture.advance(50);
        assertEquals("1 base 4, input 1", lastPacket());
    }

    @Test
    void shouldGiveAGameOfBytesNoInputForATick()
    {
        seat("parrot");
        fixture.advance(100);
        fixture.packets();

        ackTick(1);
        fixture.advance(100);

        assertEquals(List.of(), fixture.packets());
    }

    private void seat(final String game)
    {
        fixture.start(INSTANCE, game, 2);
        fixture.offer(INSTANCE, ADA, 0, "Ada");
        fixture.attach(1, INSTANCE, ADA, 1, 0);
    }

    private void ackTick(final int tick)
    {
        final int length = fixture.messages.seatAck(INSTANCE, ADA, 0);
        new SeatAckEncoder().wrap(fixture.messages.buffer, MessageHeaderEncoder.ENCODED_LENGTH).ackedTick(tick);
        fixture.packet(1, length);
    }

    private String lastPacket()
    {
        final List<String> packets = fixture.packets();
        return packets.get(packets.size() - 1);
    }

    /** A delta begins with its part, its tick, and the distance to its base. */
    private static String baseOfDelta(final DirectBuffer buffer, final int offset)
    {
        if (FrameSchema.templateId(buffer, offset) != SeatStateDecoder.TEMPLATE_ID)
        {
            return "other";
        }
        final SeatStateDecoder state =
            new SeatStateDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final UnsafeBuffer delta = new UnsafeBuffer(0, 0);
        state.wrapPayload(delta);
        return "base " + (delta.getByte(1) - delta.getByte(2)) + ", input " + state.ackedInputSeq();
    }
}
