package io.muster.game.host;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.SeatOutputDecoder;
import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.journal.Journal;
import io.muster.game.worker.PacketSplitter;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureThread;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the whole path from incoming to outgoing packets: the game agent, two workers, and full arenas. */
class AllocationTest
{
    private static final int ARENAS = 4;
    private static final int SEATS = 16;

    @TempDir
    private Path dir;

    private HostFixture fixture = new HostFixture();
    private final byte[] move = move();
    private final long[] receivedSeq = new long[ARENAS * SEATS];
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SeatOutputDecoder output = new SeatOutputDecoder();
    private long firstUserId;
    private long inputSeq;
    private long outputs;

    /** The journals are written to a real capture by another thread. */
    @Test
    void shouldAllocateNothingForCapture()
    {
        final Counters counters = new Counters();
        final CaptureSettings settings = new CaptureSettings(
            Settings.of(null, Map.of("capture.dir", dir.toString(), "capture.diskMin", "0", "capture.ring", "64m")));
        try (CaptureThread capture = new CaptureThread(settings, NodeKind.GAME, 1, counters, (thrown) -> {}))
        {
            fixture = new HostFixture(new Journal(capture.capture().createRing(), TimeUnit.SECONDS.toNanos(1)));
            shouldAllocateNothingPerPacketAndTick();
        }
        assertTrue(counters.value("capture_messages_total") > 150 * ARENAS * SEATS, "at least every input");
        assertEquals(0, counters.value("capture_dropped_total"));
        assertEquals(0, fixture.counted.statesFailed.get());
    }

    @Test
    void shouldAllocateNothingPerPacketAndTick()
    {
        fixture.master.discardsCommands = true;
        long least = Long.MAX_VALUE;
        // The best round counts, because the JIT compiler and the class loader allocate in some rounds.
        for (int round = 0; round < 18; round++)
        {
            begin(round);
            play(20);
            final long outputsBefore = outputs;
            least = Math.min(least, bytesAllocatedBy(() -> play(150)));
            assertEquals(150L * ARENAS * SEATS, outputs - outputsBefore, 2 * ARENAS * SEATS);
        }

        assertEquals(0, fixture.counted.inputsOutOfOrder.get());
        assertTrue(least < 1_000, least + " bytes for " + 150 * ARENAS * SEATS + " outputs");
    }

    /** Starts a new round of every arena, with all seats taken. */
    private void begin(final int round)
    {
        fixture.players.listener = new PacketSplitter(this::onPacket);
        firstUserId = 1_000L * (round + 1);
        inputSeq = 0;
        for (int arena = 0; arena < ARENAS; arena++)
        {
            fixture.master.sendEvent(fixture.master.messages.stopInstance(instanceOf(arena) - 1_000));
            fixture.master.sendEvent(fixture.master.messages.startInstance(instanceOf(arena), "arena", SEATS));
            for (int seat = 0; seat < SEATS; seat++)
            {
                final int player = arena * SEATS + seat;
                receivedSeq[player] = 0;
                fixture.master.sendEvent(fixture.master.messages.offerSeat(
                    instanceOf(arena), firstUserId + player, seat, "player"));
                // A read of events stops at the end of the ring, so the attachment could overtake the offer.
                fixture.work();
                fixture.attach(1, instanceOf(arena), firstUserId + player);
            }
        }
        fixture.advance(50);
    }

    /** All players move and acknowledge at each tick. */
    private void play(final int ticks)
    {
        for (int tick = 0; tick < ticks; tick++)
        {
            inputSeq++;
            for (int player = 0; player < ARENAS * SEATS; player++)
            {
                final long instanceId = instanceOf(player / SEATS);
                final long userId = firstUserId + player;
                fixture.deliver(1, fixture.messages.seatInput(instanceId, userId, inputSeq, receivedSeq[player], move));
                fixture.deliver(1, fixture.messages.seatAck(instanceId, userId, receivedSeq[player]));
            }
            fixture.advance(50);
        }
    }

    private long instanceOf(final int arena)
    {
        return firstUserId + arena;
    }

    private void onPacket(final int nodeId, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (header.wrap(buffer, index).templateId() == SeatOutputDecoder.TEMPLATE_ID)
        {
            output.wrapAndApplyHeader(buffer, index, header);
            final int player = (int)(output.userId() - firstUserId);
            if (player >= 0 && player < receivedSeq.length)
            {
                receivedSeq[player] = output.outputSeq();
                outputs++;
            }
        }
    }

    private static byte[] move()
    {
        final byte[] move = new byte[MessageHeaderEncoder.ENCODED_LENGTH + ArenaMoveEncoder.BLOCK_LENGTH];
        new ArenaMoveEncoder().wrapAndApplyHeader(new UnsafeBuffer(move), 0, new MessageHeaderEncoder())
            .dx((byte)1).dy((byte)-1);
        return move;
    }

    private static long bytesAllocatedBy(final Runnable work)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
