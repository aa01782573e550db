package io.muster.game.worker;

import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.ConnectFourMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.Attribute;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.journal.JournalException;
import io.muster.game.journal.JournalReplay;
import io.muster.game.old.InstanceRules;
import io.muster.game.samples.Arena;
import io.muster.game.samples.ConnectFour;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Replays instances from the capture of a live run. */
@Tag("simulation")
class JournalReplayTest
{
    private static final int INSTANCES = Boolean.getBoolean("broad") ? 40 : 12;

    @TempDir
    private Path dir;

    private final GameType arena = new Arena.Type();
    private final GameType connectFour = new ConnectFour.Type();
    private TestCapture capture;
    private WorkerFixture fixture;

    @BeforeEach
    void begin()
    {
        capture = new TestCapture(dir);
        fixture = new WorkerFixture(WorkerFixture.LIMITS, capture.journal(), arena, connectFour);
    }

    @AfterEach
    void end()
    {
        capture.close();
    }

    /** Runs both sample games with random joins and departures, valid and invalid inputs, and skipped ticks. */
    @Test
    void shouldReplaySampleGamesWithoutADifference()
    {
        final Random random = new Random(11);
        long calls = 0;
        for (int i = 0; i < INSTANCES; i++)
        {
            final long id = i + 1;
            final boolean isArena = i % 2 == 0;
            fixture.start(id, isArena ? arena.name() : connectFour.name(), isArena ? 6 : 2);
            play(id, isArena, random);
            fixture.stop(id);
            fixture.work();
            fixture.packets();
            fixture.commands();
        }
        capture.flush();
        assertEquals(List.of(), fixture.failures);

        for (int i = 0; i < INSTANCES; i++)
        {
            final JournalReplay replay = capture.replay(i + 1, List.of(arena, connectFour), 1);
            assertNull(replay.difference(), () -> String.valueOf(replay.difference()));
            assertTrue(replay.calls() > 20 && replay.states() > 2, () -> replay.calls() + " calls");
            calls += replay.calls();
        }
        assertTrue(calls > 2_500 * INSTANCES / 40, calls + " calls");
    }

    /** The format of a typed game's snapshots depends on its rules. A standby is seeded with such a state too. */
    @Test
    void shouldReplayAnInstanceUnderTheRulesOfItsStart()
    {
        final List<Integer> levels = List.of(7, 8);
        levels.forEach((level) -> fixture.startAtLevel(level, level, arena.name()));
        fixture.advance(2_500);
        capture.flush();

        for (final int level : levels)
        {
            assertEquals(level, InstanceRules.recordedOf(capture.replay(level, List.of(arena), 1).stage()));
            assertEquals(level, InstanceRules.recordedOf(capture.replay(level, List.of(arena), 2).stage()));
        }
    }

    private void play(final long id, final boolean isArena, final Random random)
    {
        final int seats = isArena ? 6 : 2;
        final long[] inputSeqs = new long[seats];
        for (int turn = 0; turn < 80; turn++)
        {
            final int seat = random.nextInt(seats);
            final long userId = 1_000 * id + seat;
            switch (random.nextInt(10))
            {
                case 0 ->
                {
                    fixture.offer(id, userId, seat, "player-" + seat);
                    fixture.attach(1, id, userId, turn + 1, 0);
                }
                case 1 ->
                {
                    if (random.nextInt(4) == 0)
                    {
                        fixture.vacate(id, userId);
                        inputSeqs[seat] = 0;
                    }
                }
                case 2 -> fixture.stall(400);
                default -> fixture.input(id, userId, ++inputSeqs[seat], 0, input(isArena, random));
            }
            fixture.advance(random.nextInt(120));
            capture.flush();
        }
    }

    private static byte[] input(final boolean isArena, final Random random)
    {
        final byte[] bytes = new byte[32];
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        if (random.nextInt(20) == 0)
        {
            random.nextBytes(bytes);
        }
        else if (isArena)
        {
            new ArenaMoveEncoder().wrapAndApplyHeader(buffer, 0, header)
                .dx((byte)(random.nextInt(4) - 1)).dy((byte)(random.nextInt(3) - 1));
        }
        else
        {
            new ConnectFourMoveEncoder().wrapAndApplyHeader(buffer, 0, header).column((short)random.nextInt(8));
        }
        return bytes;
    }

    /** Covers all actions of a game: outputs, releasing a seat, ending, exceptions, and limits that it exceeds. */
    @Test
    void shouldReplayAllActionsWithoutADifference()
    {
        playScriptedGame(1, "ehello", "ball of you", "kk", "mforest", "e", "rout");
        playScriptedGame(2, "ehello", "q");
        playScriptedGame(3, "ehello", "x");
        playScriptedGame(5, "too", "l");
        playScriptedGame(6, "far", "s");
        fixture.start(4, "parrot", 4);
        fixture.offer(4, 40, 0, "nobody");
        fixture.offer(4, 41, 1, "thrower");
        fixture.advance(500);
        capture.flush();

        for (int id = 1; id <= 6; id++)
        {
            final JournalReplay replay = capture.replay(id, List.of(fixture.scriptedGames), 1);
            assertNull(replay.difference(), () -> String.valueOf(replay.difference()));
            assertTrue(replay.calls() > 2, id + ": " + replay.calls());
        }
        assertTrue(capture.replay(1, List.of(fixture.scriptedGames), 1).outputsCompared() >= 4);
    }

    /** A game that misuses its buffers ends; the capture continues. */
    @Test
    void shouldContinueToCaptureAfterAGameHasExceededItsBuffer()
    {
        playScriptedGame(1, "ehello", "w");
        fixture.start(2, "parrot", 4);
        fixture.offer(2, 20, 0, "polly");
        fixture.attach(1, 2, 20, 1, 0);
        fixture.input(2, 20, 1, "v");
        fixture.advance(1_500);
        playScriptedGame(3, "ehello", "eagain");
        capture.flush();

        assertEquals(1, fixture.failures.size(), fixture.failures::toString);
        final JournalReplay replay = capture.replay(3, List.of(fixture.scriptedGames), 1);
        assertNull(replay.difference(), () -> String.valueOf(replay.difference()));
        assertTrue(replay.outputsCompared() >= 2, replay.outputsCompared() + " words");
        assertNull(capture.replay(1, List.of(fixture.scriptedGames), 1).difference());
        assertEquals(1, fixture.counted.statesFailed.get());
    }

    private void playScriptedGame(final long id, final String... inputs)
    {
        fixture.start(id, "parrot", 4);
        fixture.offer(id, 10 * id, 2, "polly");
        fixture.attach(1, id, 10 * id, 1, 0);
        long inputSeq = 0;
        for (final String input : inputs)
        {
            fixture.input(id, 10 * id, ++inputSeq, input);
            fixture.advance(150);
        }
        fixture.advance(1_500);
        fixture.commands();
        fixture.packets();
        capture.flush();
    }

    @Test
    void shouldReportTheFirstDifferentOutput()
    {
        playScriptedGame(1, "ehello", "ewelt", "ethree");
        playScriptedGame(2, "ehello", "x");

        final JournalReplay otherByte = rerunAltered(1, (live) -> live.replace('w', 'v'));
        assertEquals("input of seat 2, 5 bytes", otherByte.difference().call());
        assertEquals("an event of 5 bytes to seat 2, byte 1, live: 77, replay: 76", otherByte.difference().what());
        assertTrue(otherByte.difference().tick() > 1);

        final JournalReplay longer = rerunAltered(1, (live) -> live + "!");
        assertEquals(
            "live: an event of 6 bytes to seat 2, replay: an event of 7 bytes to seat 2", longer.difference().what());
        final JournalReplay withoutOutput = rerunAltered(1, (live) -> "z");
        assertEquals(
            "live: an event of 6 bytes to seat 2, replay: no further output", withoutOutput.difference().what());
        final JournalReplay throwing = rerunAltered(1, (live) -> "x");
        assertTrue(throwing.difference().what().startsWith("live: an event of 6 bytes"), throwing.difference().what());
        final JournalReplay withoutException = rerunAltered(2, (live) -> live.replace('x', 'z'));
        assertEquals("live: threw java.lang.IllegalStateException: thrown on request, replay: no exception",
            withoutException.difference().what());
        final JournalReplay withOutput = rerunAltered(2, (live) -> live.replace('x', 'b'));
        assertNotNull(withOutput.difference());
    }

    @Test
    void shouldReportADifferentOutputOfAnAlteredGame()
    {
        fixture.start(1, arena.name(), 4);
        fixture.offer(1, 10, 0, "ann");
        fixture.advance(3_000);
        capture.flush();

        final JournalReplay replay = capture.replay(
            1, List.of(new AlteredGameType(arena, (seat) -> seat + 1, (input) -> input)), 1);
        assertNotNull(replay.difference());
        assertTrue(replay.difference().what().startsWith("an event of "), replay.difference().what());
    }

    /** A gap in the journal is detected, and the replay can start again from a later state. */
    @Test
    void shouldDetectAGapAndStartFromAnyState()
    {
        fixture.start(1, arena.name(), 4);
        fixture.offer(1, 10, 0, "ann");
        fixture.advance(2_000);
        capture.flush();
        capture.turn(false);
        fixture.advance(300);
        capture.turn(true);
        fixture.advance(2_000);
        capture.flush();

        final JournalException gap = assertThrows(
            JournalException.class, () -> capture.replay(1, List.of(arena), 1));
        assertTrue(gap.getMessage().startsWith("after step "), gap::getMessage);
        final JournalReplay replay = capture.replay(1, List.of(arena), 120);
        assertNull(replay.difference(), () -> String.valueOf(replay.difference()));
        assertTrue(replay.game() != null && replay.calls() > 10 && replay.states() >= 1, replay.states() + " states");
    }

    @Test
    void shouldReportAnUnknownGameType()
    {
        playScriptedGame(1, "ehello");
        final JournalException refusal =
            assertThrows(JournalException.class, () -> capture.replay(1, List.of(arena), 1));
        assertEquals("the instance runs the game parrot, which is not on the class path", refusal.getMessage());
    }

    private JournalReplay rerunAltered(final long instanceId, final UnaryOperator<String> inputs)
    {
        return capture.replay(instanceId, List.of(new AlteredGameType(fixture.scriptedGames, (seat) -> seat, inputs)),
            1);
    }

    /** Another build of a game, which maps seats or inputs differently. */
    private record AlteredGameType(GameType of, IntUnaryOperator seats,
        UnaryOperator<String> inputs) implements GameType
    {
        @Override
        public String name()
        {
            return of.name();
        }

        @Override
        public int ticksPerSecond()
        {
            return of.ticksPerSecond();
        }

        @Override
        public int seatsMin()
        {
            return of.seatsMin();
        }

        @Override
        public int seatsMax()
        {
            return of.seatsMax();
        }

        @Override
        public List<Attribute> attributes()
        {
            return of.attributes();
        }

        @Override
        public List<String> tags()
        {
            return of.tags();
        }

        @Override
        public Game newGame()
        {
            return new AlteredGame(of.newGame(), this);
        }

        private record AlteredGame(Game of, AlteredGameType how) implements Game
        {
            @Override
            public void init(final Stage stage)
            {
                of.init(stage);
            }

            @Override
            public boolean joinAttempt(final int seat, final Player player)
            {
                return of.joinAttempt(seat, player);
            }

            @Override
            public void join(final int seat, final Player player)
            {
                of.join(how.seats.applyAsInt(seat), player);
            }

            @Override
            public void leave(final int seat, final Player player, final LeaveReason reason)
            {
                of.leave(seat, player, reason);
            }

            @Override
            public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
            {
                final String text = how.inputs.apply(payload.getStringWithoutLengthUtf8(offset, length));
                final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                of.input(seat, new UnsafeBuffer(bytes), 0, bytes.length);
            }

            @Override
            public void tick(final long tick)
            {
                of.tick(tick);
            }

            @Override
            public void terminate()
            {
                of.terminate();
            }

            @Override
            public int snapshot(final MutableDirectBuffer buffer, final int offset)
            {
                return of.snapshot(buffer, offset);
            }

            @Override
            public void restore(final DirectBuffer buffer, final int offset, final int length)
            {
                of.restore(buffer, offset, length);
            }
        }
    }
}
