package io.muster.game.worker;

import io.muster.codecs.AssignStandbyEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.StandbyAckEncoder;
import io.muster.codecs.StandbyStepsDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.saved.SaveAgent;
import io.muster.game.saved.SavedJars;
import io.muster.game.spool.FaultyDisk;
import io.muster.game.worker.FakeLender.Socket;
import io.muster.node.play.LocalPeers;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A worker that borrows the sockets of its players from the session node of its process. */
class BorrowedSocketsTest
{
    private static final int NODE = 1;
    private static final int STANDBY_NODE = 2;
    private static final long INSTANCE = 7;
    private static final long ADA = 500;
    private static final long BOB = 501;

    private record Type(String name, int ticksPerSecond, int seatsMax, boolean isDurable) implements GameType
    {
        @Override
        public Game newGame()
        {
            return new ScriptedGame();
        }

        @Override
        public boolean wantsStandby()
        {
            return name.equals("paired");
        }
    }

    private final WorkerFixture node = new WorkerFixture(WorkerFixture.LIMITS, new Type("at-10", 10, 2, false),
        new Type("at-20", 20, 2, false), new Type("at-30", 30, 2, false), new Type("durable", 10, 2, true),
        new Type("paired", 10, 2, false));
    private final FakeLender lender = new FakeLender(node::epochMs);
    private final List<String> packets = new ArrayList<>();
    private final SaveAgent disk;
    /** True while neither the disk nor the standby takes steps. */
    private boolean isStalled;
    private long stepsSent;
    private long stepsApplied;

    BorrowedSocketsTest(@TempDir final Path folder)
    {
        disk = new SaveAgent(node.saves, new FaultyDisk(folder), new SavedJars(folder.resolve("jars")),
            1 << 20, () -> 0, new Counters());
        final LocalPeers local = new LocalPeers();
        local.setSessionNodeId(NODE);
        local.lendBy(() -> lender);
        node.worker.join(local);
        node.startMs = 1;
        node.summary = this::summaryOf;
    }

    @Test
    void shouldReadBeforeATickAndWriteAfterIt()
    {
        start("at-30");
        final Socket socket = lend(ADA);

        write(socket, ADA, 2, "echo");
        write(socket, ADA, 3, "S1");
        socket.readsMs.clear();
        run(34);

        assertEquals(List.of("2 echo", "-1 S1"), socket.written);
        assertEquals(socket.readsMs.getFirst(), socket.writtenMs);
        assertEquals(List.of(), packets);
    }

    @ParameterizedTest
    @CsvSource({ "at-10, 35, 30", "at-20, 35, 40", "at-30, 35, 30", "at-20, 51, 20", "at-20, 23, 60" })
    void shouldReadEachSocketEvenlyAndOftenEnough(final String game, final int unreadMsMax, final int readsPerSecond)
    {
        lender.unreadMsMax = unreadMsMax;
        start(game);
        final Socket socket = lend(ADA);
        socket.readsMs.clear();

        for (final long endMs = node.epochMs() + 3_000; node.epochMs() < endMs;)
        {
            node.stall((int)Math.max(1, Math.ceilDiv(node.worker.timerNs(), 1_000_000)));
        }

        final List<Long> reads = socket.readsMs;
        final int gapMsMax = Math.min(unreadMsMax, 1_000 / readsPerSecond + 2);
        assertEquals(3 * readsPerSecond, reads.size(), 2, reads::toString);
        assertTrue(IntStream.range(2, reads.size()).allMatch((i) -> reads.get(i) - reads.get(i - 1) <= gapMsMax),
            reads::toString);
        assertTrue(reads.get(1) - reads.get(0) <= unreadMsMax, reads::toString);
    }

    @Test
    void shouldWakeOnceForSixteenInstancesThatHaveStartedBeforeAnyLoan()
    {
        LongStream.rangeClosed(1, 16).forEach((instanceId) -> node.start(instanceId, "at-30", 2));
        run(100);

        int wakeUps = 0;
        for (final long endMs = node.epochMs() + 1_000; node.epochMs() < endMs; wakeUps++)
        {
            node.stall((int)Math.max(1, Math.ceilDiv(node.worker.timerNs(), 1_000_000)));
        }

        assertEquals(30, wakeUps, 1);
    }

    @ParameterizedTest
    @CsvSource({ "2, 1, 1", "1, 2, 1", "1, 1, 2" })
    void shouldGiveBackAnOfferThatWouldOvertakeAPacket(final int attachment, final long inputSeq, final long outputSeq)
    {
        start("at-30");

        final Socket socket = lender.offer(ADA, attachment, inputSeq, outputSeq);
        run(34);

        assertTrue(socket.isGivenBack);
        assertEquals(List.of(), socket.readsMs);
    }

    @Test
    void shouldGiveBackAnOfferThatWouldOvertakeAttached()
    {
        start("at-30");
        node.attach(NODE, INSTANCE, ADA, 1, 1);

        final Socket socket = lender.offer(ADA, 1, 1, 1);
        run(34);

        assertEquals(List.of("1 attached 1"), packets);
        assertTrue(socket.isGivenBack);
    }

    enum Ending
    {
        ATTACHED, GAP, REFUSAL, DETACH, VACATED_SEAT, STOPPED_INSTANCE, FAILED_GAME
    }

    @ParameterizedTest
    @EnumSource
    void shouldGiveTheSocketBack(final Ending ending)
    {
        start("at-10");
        final Socket socket = lend(ADA);

        switch (ending)
        {
            case ATTACHED -> node.attach(NODE, INSTANCE, ADA, 2, 1);
            case GAP -> write(socket, ADA, 3, "e");
            case REFUSAL -> LongStream.range(2, 20).forEach((seq) -> write(socket, ADA, seq, "nothing"));
            case DETACH -> node.detach(INSTANCE, ADA, 1);
            case VACATED_SEAT -> node.vacate(INSTANCE, ADA);
            case STOPPED_INSTANCE -> node.stop(INSTANCE);
            case FAILED_GAME -> write(socket, ADA, 2, "x");
            default -> throw new AssertionError(ending);
        }
        run(2_000);

        assertTrue(socket.isGivenBack);
        assertEquals(ending == Ending.REFUSAL, packets.contains("1 refused INPUTS_TOO_MANY"), packets::toString);
    }

    @ParameterizedTest
    @CsvSource({ "at-10, 9", "at-10, 1", "durable, 9", "durable, 1", "paired, 9", "paired, 1" })
    void shouldSendWhatNoSocketTakesToTheSessionNode(final String game, final int deliveries)
    {
        start(game);
        final Socket socket = lend(ADA);
        socket.deliveriesLeft = deliveries;

        LongStream.rangeClosed(2, 4).forEach((seq) -> write(socket, ADA, seq, "b" + seq));
        run(150);

        final boolean isKept = deliveries > 3;
        final List<String> toBob = List.of("1 output 2/1 b2", "1 output 3/1 b3", "1 output 4/1 b4");
        assertEquals(isKept ? List.of("2 b2", "3 b3", "4 b4") : List.of("2 b2"), socket.written);
        assertEquals(toBob, packets.stream().filter((it) -> it.contains("/1 ")).toList());
        assertEquals(isKept ? List.of() : List.of("1 output 3/4 b3", "1 output 4/4 b4"),
            packets.stream().filter((it) -> !toBob.contains(it)).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = { "durable", "paired" })
    void shouldWriteHeldOutputsOnlyOnceTheDiskOrTheStandbyHasTheirSteps(final String game)
    {
        start(game);
        final List<Socket> sockets = List.of(lend(ADA), lend(BOB));
        isStalled = true;
        write(sockets.getFirst(), ADA, 2, "b2");
        run(100);
        write(sockets.getLast(), BOB, 2, "b3");
        run(100);
        sockets.forEach((socket) -> assertEquals(List.of(), socket.written));

        isStalled = false;
        run(10);

        sockets.forEach((socket) -> assertEquals(List.of("2 b2", "3 b3"), socket.written));
        assertEquals(List.of(), packets);
    }

    /** The game agent leaves commands in the ring for as long as the master takes none. */
    @Test
    void shouldNotSpinWhileItsCommandsWaitForTheMaster()
    {
        start("at-10");
        lend(ADA);
        node.start(INSTANCE + 1, "at-10", 2);

        assertTrue(IntStream.range(0, 100).anyMatch((cycle) -> node.worker.doWork() == 0));
        assertTrue(node.channel.commands().size() > 0);
    }

    @Test
    void shouldReportWorkForAPacketThatAReadBetweenTicksHasCaused()
    {
        start("at-10");
        final Socket socket = lend(ADA);
        runUntilTick();
        write(socket, ADA, 3, "after a gap");

        int work = 0;
        while (!socket.unread.isEmpty())
        {
            node.skip(1);
            work = node.worker.doWork();
        }

        assertEquals(List.of("1 attached 1"), node.packets());
        assertTrue(work > 0, "only work wakes the game agent");
    }

    /** Seats two players, each with one input and one acknowledged output. */
    private void start(final String game)
    {
        node.start(INSTANCE, game, 2);
        if (game.equals("paired"))
        {
            node.event(new AssignStandbyEncoder()
                .wrapAndApplyHeader(node.messages.buffer, 0, new MessageHeaderEncoder())
                .instanceId(INSTANCE).epoch(1).nodeId(STANDBY_NODE).limit());
        }
        for (final long userId : List.of(ADA, BOB))
        {
            node.offer(INSTANCE, userId, (int)(userId - ADA), "user");
            run(200);
            node.attach(NODE, INSTANCE, userId, 1, 0);
            node.input(INSTANCE, userId, 1, "e");
            run(150);
            node.ack(INSTANCE, userId, 1);
        }
        run(1);
        packets.clear();
    }

    private Socket lend(final long userId)
    {
        final Socket socket = lender.offer(userId, 1, 1, 1);
        run(100);
        assertFalse(socket.readsMs.isEmpty() || socket.isGivenBack);
        return socket;
    }

    private void write(final Socket socket, final long userId, final long inputSeq, final String text)
    {
        final byte[] packet = new byte[node.messages.seatInput(INSTANCE, userId, inputSeq, 0, text.getBytes())];
        node.messages.buffer.getBytes(0, packet);
        socket.unread.add(packet);
    }

    private void runUntilTick()
    {
        for (final long ticks = node.counted.ticks.get(); node.counted.ticks.get() == ticks;)
        {
            run(1);
        }
    }

    private void run(final int ms)
    {
        for (int i = 0; i < ms; i++)
        {
            node.skip(1);
            do
            {
                assertFalse(lender.isWriting(), "no socket stays locked");
                node.commands();
                node.packets().stream().filter((it) -> it.startsWith(NODE + " ")).forEach(packets::add);
            }
            while (node.worker.doWork() > 0 || !isStalled && (disk.doWork() > 0 || applySteps()));
        }
    }

    private String summaryOf(final DirectBuffer packet, final int offset)
    {
        if (FrameSchema.templateId(packet, offset) == StandbyStepsDecoder.TEMPLATE_ID)
        {
            final StandbyStepsDecoder steps =
                new StandbyStepsDecoder().wrapAndApplyHeader(packet, offset, new MessageHeaderDecoder());
            stepsSent = Math.max(stepsSent, steps.position() + steps.bytesLength());
        }
        return MessageSummary.of(packet, offset);
    }

    /** Replies as the standby does. Returns false if there are no new steps. */
    private boolean applySteps()
    {
        if (stepsApplied == stepsSent)
        {
            return false;
        }
        stepsApplied = stepsSent;
        node.packet(STANDBY_NODE, new StandbyAckEncoder()
            .wrapAndApplyHeader(node.messages.buffer, 0, new MessageHeaderEncoder()).instanceId(INSTANCE).epoch(1)
            .receivedPosition(stepsSent).appliedPosition(stepsSent).isComplete(BooleanType.TRUE)
            .isDiverged(BooleanType.FALSE).limit());
        return true;
    }
}
