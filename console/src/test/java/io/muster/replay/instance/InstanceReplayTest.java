package io.muster.replay.instance;

import io.muster.console.Muster;
import io.muster.game.GameType;
import io.muster.game.samples.Lobby;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class InstanceReplayTest
{
    private static final GameType FAIR = new SumGame.SumGameType((sum) -> 3);

    @TempDir
    private Path dir;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void play()
    {
        play(FAIR, 1);
    }

    private void play(final GameType type, final long instanceId)
    {
        try (CapturingGameHost host = new CapturingGameHost(dir, type))
        {
            host.start(instanceId);
            host.offer(instanceId, 0, "ann");
            host.offer(instanceId, 1, "bob");
            for (int i = 1; i <= 60; i++)
            {
                host.input(instanceId, i % 2, (i + 1) / 2, i);
                host.advance(130);
            }
        }
    }

    @Test
    void shouldBehaveAsInTheLiveRun()
    {
        final InstanceReplay replay = replay(1, FAIR).run();

        assertNull(replay.difference());
        assertEquals(List.of(), replay.notes());
        assertTrue(replay.rerun().tick() > 70 && replay.rerun().states() >= 5 && replay.rerun().outputsCompared() >= 7);
        assertEquals(20, replay(1, FAIR).toTick(20).run().rerun().tick());
    }

    /** The capture has lost connections, timers, states and loaded data too. */
    @Test
    void shouldReplayAGameThatUsesAllFeatures()
    {
        try (CapturingGameHost host = new CapturingGameHost(dir, new Lobby.Type()))
        {
            host.start(7);
            host.offer(7, 0, "ann");
            host.offer(7, 1, "bob");
            host.attach(7, 0, 1);
            host.attach(7, 1, 1);
            host.advance(3_000);
            host.detach(7, 0, 1);
            host.advance(1_000);
            host.attach(7, 0, 2);
            host.input(7, 0, 1, 'a');
            host.advance(9_000);
        }
        final InstanceReplay replay = replay(7, new Lobby.Type()).run();
        assertNull(replay.difference());
        assertTrue(replay.rerun().tick() > 120 && replay.rerun().outputsCompared() > 15, () ->
            replay.rerun().outputsCompared() + " words");
    }

    /** Until the game sends an output, only the captured state shows the difference. */
    @Test
    void shouldNameTheFieldThatDiffers()
    {
        final InstanceReplay replay = replay(1, new SumGame.SumGameType((sum) -> sum < 9 ? 3 : 4)).run();

        assertTrue(replay.difference().startsWith("tick 4"), replay::difference);
        assertTrue(replay.difference().contains("snapshot: state, byte 16, live: "), replay::difference);
        assertEquals(List.of("SumGame.sums[2]: live 12, now 13"), replay.fields());
        assertNull(replay.nondeterminism(), "two runs of this build are equal");
    }

    /** An output differs first; the fields are those of the next captured state. */
    @Test
    void shouldNameTheFieldBehindADifferentOutput()
    {
        final InstanceReplay replay = replay(1, new SumGame.SumGameType((sum) -> sum < 9 ? 3 :
            2 * SumGame.SECRET)).run();

        assertTrue(replay.difference().startsWith("tick 40 "), replay::difference);
        assertTrue(replay.difference().contains(", tick: an event of 8 bytes to all seats, byte "), replay::difference);
        assertEquals(List.of("SumGame.sums[2]: live 12, now 2009"), replay.fields());
        assertNull(replay.nondeterminism());
    }

    @Test
    void shouldReportWhereANondeterministicGameDiffersFromItself()
    {
        final AtomicLong outside = new AtomicLong();
        final LongUnaryOperator chance = (sum) -> outside.incrementAndGet();
        play(new SumGame.SumGameType(chance), 2);

        final InstanceReplay replay = replay(2, new SumGame.SumGameType(chance)).run();
        assertTrue(replay.difference() != null);
        assertTrue(replay.nondeterminism().matches("tick 10 \\(step \\d+\\), tick"), replay::nondeterminism);
        assertTrue(replay.nondeterministicFields().get(0).startsWith("SumGame.sums[2]: one run "),
            replay.nondeterministicFields()::toString);
    }

    @Test
    void shouldReportAGapAndContinueFromTheNextState()
    {
        try (CapturingGameHost host = new CapturingGameHost(dir, FAIR))
        {
            host.start(3);
            host.advance(3_000);
            host.capture(false);
            host.advance(500);
            host.capture(true);
            host.advance(5_000);
        }

        final CodedException gap = assertThrows(CodedException.class, () -> replay(3, FAIR).run());
        assertEquals(ErrorCode.JOURNAL_INCOMPLETE, gap.error());
        assertTrue(gap.getMessage().startsWith("M0243 after step "), gap::getMessage);
        final InstanceReplay salvaged = replay(3, FAIR).salvage().run();
        assertNull(salvaged.difference());
        assertEquals(1, salvaged.notes().size());
        assertTrue(salvaged.rerun().tick() > 80 && salvaged.rerun().states() > 0);
    }

    /** A difference after a gap is reported, and whether the game is deterministic. */
    @Test
    void shouldReportADifferenceAfterAGap()
    {
        try (CapturingGameHost host = new CapturingGameHost(dir, FAIR))
        {
            host.start(6);
            host.advance(3_000);
            host.capture(false);
            host.advance(500);
            host.capture(true);
            host.advance(9_000);
        }
        final InstanceReplay replay = replay(6, new SumGame.SumGameType((sum) -> sum < 20 ? 3 : 4)).salvage().run();
        assertTrue(replay.difference() != null);
        assertNull(replay.nondeterminism());
        assertEquals(1, replay.fields().size());
    }

    @Test
    void shouldReturnTheExceptionOfACrash()
    {
        final GameType throwing = new SumGame.SumGameType((sum) -> 3 / (sum - 3) + 4);
        play(throwing, 2);

        final InstanceReplay replay = replay(2, throwing).run();

        assertNull(replay.difference());
        assertEquals(ArithmeticException.class, replay.failure().getClass());
        assertNull(replay(2, throwing).toTick(19).run().failure());
    }

    /** Outputs of the last replayed tick are compared too. */
    @Test
    void shouldCompareTheLastCall()
    {
        final GameType throwing = new SumGame.SumGameType((sum) ->
        {
            if (sum >= 3)
            {
                throw new IllegalStateException("enough");
            }
            return 3;
        });
        final InstanceReplay replay = replay(1, throwing).toTick(20).run();
        assertTrue(replay.difference().startsWith("tick 20 "), replay::difference);
        assertTrue(replay.difference().contains(", replay: "), replay::difference);
        assertEquals(replay.difference(), replay(1, throwing).run().difference(), "later ticks change nothing");
        assertNull(replay(1, throwing).toTick(19).run().difference());
    }

    @Test
    void shouldReportThatAnInstanceBeginsLater()
    {
        final CodedException refusal =
            assertThrows(CodedException.class, () -> replay(1, FAIR).toTick(-1).run());
        assertEquals(ErrorCode.NOT_IN_LOG, refusal.error());
    }

    @Test
    void shouldBeginWithTheFirstAvailableState() throws IOException
    {
        try (CapturingGameHost host = new CapturingGameHost(dir, FAIR))
        {
            host.capture(false);
            host.start(4);
            host.advance(1_000);
            host.capture(true);
            host.advance(5_000);
        }
        final InstanceReplay replay = replay(4, FAIR).run();
        assertNull(replay.difference());
        assertTrue(replay.notes().get(0).endsWith("steps are missing from the capture"), replay.notes()::toString);

        try (CapturingGameHost host = new CapturingGameHost(dir, FAIR))
        {
            host.capture(false);
            host.start(5);
            host.advance(400);
            host.capture(true);
            host.offer(5, 0, "ann");
            host.kill();
        }
        final CodedException refusal = assertThrows(
            CodedException.class, () -> replay(5, FAIR).run());
        assertEquals(ErrorCode.JOURNAL_INCOMPLETE, refusal.error());
    }

    @Test
    void shouldListInstancesAndRefuseUnknownOnes() throws IOException
    {
        assertEquals(0, run("replay", "instance", dir.toString()));
        assertTrue(out.toString().contains("toy"), out::toString);
        assertTrue(out.toString().contains("over"), out::toString);
        assertEquals(3, run("replay", "instance", dir.toString(), "--instance", "99"));
        assertTrue(err.toString().contains("M0242 instance 99 is not in " + dir), err::toString);
        assertEquals(3, run("replay", "instance", dir.toString(), "--instance", "1"));
        assertTrue(err.toString().contains("M0244 the instance runs the game toy, which is not"), err::toString);
        assertEquals(3, run("replay", "instance", dir.resolve("none").toString(), "--instance", "1"));
        assertTrue(err.toString().contains("M0231 " + dir.resolve("none") + " does not exist"), err::toString);
        assertEquals(2, run("replay", "instance", dir.toString(), "--instance", "1", "--games", "nothing.jar"));
        assertTrue(err.toString().contains("M0201 there is no nothing.jar"), err::toString);
    }

    @Test
    void shouldReportACorruptCapture() throws IOException
    {
        final Path file;
        try (Stream<Path> files = Files.list(dir))
        {
            file = files.filter((it) -> it.toString().endsWith(".cq4")).findFirst().orElseThrow();
        }
        final byte[] bytes = Files.readAllBytes(file);
        int damaged = 0;
        int noted = 0;
        for (int offset = 70_000; offset < 74_000; offset += 97)
        {
            final byte[] altered = bytes.clone();
            altered[offset] ^= 4;
            Files.write(file, altered);
            final int status = run("replay", "instance", dir.toString());
            damaged += status == 3 && err.toString().contains("M0232 " + file + ": ") ? 1 : 0;
            assertTrue(status == 0 || status == 3, err::toString);
            run("replay", "instance", dir.toString(), "--salvage", "--instance", "1", "--json");
            noted += assertThrows(CodedException.class, () -> replay(999, FAIR).salvage().run())
                .getMessage().contains("corrupt data was skipped") ? 1 : 0;
        }
        assertTrue(damaged > 20 && noted > 0, damaged + " reported, " + noted + " noted by --salvage");
    }

    private InstanceReplay replay(final long instanceId, final GameType type)
    {
        return new InstanceReplay(dir, instanceId, List.of(type));
    }

    private int run(final String... args)
    {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return Muster.run(new PrintWriter(out), new PrintWriter(err, true), args);
    }
}
