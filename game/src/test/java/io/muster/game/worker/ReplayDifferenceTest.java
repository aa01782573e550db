package io.muster.game.worker;

import io.muster.game.Game;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.Guild;
import io.muster.game.LeaveReason;
import io.muster.game.LoadingGame;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.journal.JournalReplay;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Replays a game that uses all features: parameters, parties, teams, join data, lost connections, timers, states and
 * loading. It runs live in a worker, and again from the journal, with the same build of the game and with others.
 */
class ReplayDifferenceTest
{
    private static final int LAST_SEAT = GameType.SEATS_MAX - 1;

    @TempDir
    private Path dir;

    private TestCapture capture;
    private WorkerFixture fixture;

    @BeforeEach
    void play()
    {
        capture = new TestCapture(dir);
        fixture = new WorkerFixture(WorkerFixture.LIMITS, capture.journal(),
            new FullFeaturedGame.Type(FullFeaturedGame.Change.NONE));
        final UnsafeBuffer data = new UnsafeBuffer("red hat".getBytes(StandardCharsets.UTF_8));
        fixture.messages.parameters =
            GameParameters.NONE.with("map", "forest").with("period", 9).withBytes(data, 0, data.capacity());
        fixture.messages.player = new Player(0, "", 77, 2, data).withGuild(new Guild(5, 3));
        fixture.start(1, "clockwork", GameType.SEATS_MAX);
        fixture.work();
        fixture.loading.forEach(Runnable::run);
        fixture.offer(1, 10, 0, "ann");
        fixture.offer(1, 12, 2, "bob");
        fixture.offer(1, 13, LAST_SEAT, "cid");
        fixture.attach(1, 1, 10, 1, 0);
        fixture.advance(1_500);
        fixture.detach(1, 10, 1);
        fixture.detach(1, 12, 1);
        fixture.advance(1_200);
        fixture.attach(1, 1, 12, 2, 0);
        fixture.vacate(1, 13);
        fixture.advance(2_000);
        capture.flush();
        assertEquals(List.of(), fixture.failures);
    }

    @AfterEach
    void end()
    {
        capture.close();
    }

    /** Inputs and players may arrive between the notice and the next tick. */
    @Test
    void shouldReplayTheNoticeThatTheNodeStops()
    {
        for (int seats = 2; seats <= 4; seats += 2)
        {
            fixture.start(seats, "parrot", seats);
            fixture.offer(seats, 10, seats - 1, "polly");
            fixture.offer(seats, 11, 0, "ann");
            fixture.attach(1, seats, 10, 1, 0);
            fixture.attach(1, seats, 11, 1, 0);
        }
        fixture.advance(230);
        fixture.draining(true);
        fixture.work();
        for (int seats = 2; seats <= 4; seats += 2)
        {
            fixture.input(seats, 10, 1, "ball");
            fixture.input(seats, 11, 1, "ball");
            fixture.offer(seats, 12, seats - 1, "bob");
        }
        fixture.advance(1_500);
        capture.flush();

        for (int seats = 2; seats <= 4; seats += 2)
        {
            final JournalReplay replay = capture.replay(seats, List.of(fixture.scriptedGames), 1);
            assertNull(replay.difference(), () -> String.valueOf(replay.difference()));
            assertTrue(replay.outputsCompared() > 0);
        }
    }

    @Test
    void shouldReplayWithoutADifferenceFromTheFirstCallAndFromEveryState()
    {
        int started = 0;
        for (int step = 1; step < 80; step++)
        {
            final JournalReplay replay = replay(FullFeaturedGame.Change.NONE, step);
            assertNull(replay.difference(), () -> String.valueOf(replay.difference()));
            started += replay.game() == null ? 0 : 1;
        }
        assertTrue(started > 60, started + " started");
        assertTrue(replay(FullFeaturedGame.Change.NONE, 1).outputsCompared() > 10);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        OTHER_FILES | init | live: loaded data with checksum -1268786147, replay: -1268786146
        BLIND_TO_TEAMS | join of ann in seat 0 | an event of 23 bytes to all seats, byte 10, live: 32
        MORE_TIMERS | tick | live: no timer was due, replay: timer 255
        SLOWER_TIMER | timer 255 | live: timer 255 was due, replay: none
        OTHER_TIMER | timer 255 | live: timer 255 was due, replay: timer 254
        LATER_TIMER | snapshot | timer 100, live: due at tick 20000, replay: due at tick 10000
        SILENT_WHEN_AWAY | disconnect of seat 0 | live: a state of 6 bytes with key 0 to all seats
        RELEASES_EARLY | reconnect of seat 2 | live: no further output, replay: the release of seat 0
        """)
    void shouldReportTheDifferenceOfAnotherBuild(final FullFeaturedGame.Change change, final String call,
        final String what)
    {
        final JournalReplay replay = replay(change, 1);

        assertNotNull(replay.difference());
        assertEquals(call, replay.difference().call());
        assertTrue(replay.difference().what().startsWith(what), replay.difference()::what);
    }

    @Test
    void shouldReportADifferentKeyOfAState()
    {
        assertTrue(replay(FullFeaturedGame.Change.OTHER_KEY, 1).difference().what().matches(
            "live: a state of \\d+ bytes with key 0 to all seats, " +
            "replay: a state of \\d+ bytes with key 1 to all seats"));
    }

    private JournalReplay replay(final FullFeaturedGame.Change change, final long fromStep)
    {
        return capture.replay(1, List.of(new FullFeaturedGame.Type(change)), fromStep);
    }

    /** A deterministic game that uses all features of a host. */
    private static final class FullFeaturedGame implements LoadingGame
    {
        /** A difference between two builds of the game. */
        enum Change
        {
            NONE, OTHER_FILES, OTHER_KEY, OTHER_TIMER, MORE_TIMERS, SLOWER_TIMER, LATER_TIMER, BLIND_TO_TEAMS,
            SILENT_WHEN_AWAY, RELEASES_EARLY
        }

        /** @param change of this build. */
        record Type(Change change) implements GameType
        {
            @Override
            public String name()
            {
                return "clockwork";
            }

            @Override
            public int ticksPerSecond()
            {
                return 10;
            }

            @Override
            public int seatsMax()
            {
                return SEATS_MAX;
            }

            @Override
            public Game newGame()
            {
                return new FullFeaturedGame(change);
            }
        }

        private static final int STRIKE = 3;
        private static final int ONCE = 255;
        private static final int LATE = 100;

        private final ExpandableArrayBuffer text = new ExpandableArrayBuffer();
        private final Change change;
        private Stage stage;
        private int strikes;

        private FullFeaturedGame(final Change change)
        {
            this.change = change;
        }

        @Override
        public long load(final GameParameters parameters)
        {
            return parameters.word("map", "").hashCode() + (change == Change.OTHER_FILES ? 1 : 0);
        }

        @Override
        public void init(final Stage newStage)
        {
            stage = newStage;
            stage.repeatTimer(STRIKE, (int)stage.parameters().number("period", 7));
            stage.setTimer(ONCE, 4);
            stage.setTimer(LATE, change == Change.LATER_TIMER ? 10_000 : 20_000);
        }

        @Override
        public boolean joinAttempt(final int seat, final Player player)
        {
            return player.joinData().capacity() == 0 || player.joinData().getByte(0) != 'x';
        }

        @Override
        public void join(final int seat, final Player player)
        {
            final int team = change == Change.BLIND_TO_TEAMS ? 0 : player.team();
            final String data = player.joinData().getStringWithoutLengthUtf8(0, player.joinData().capacity());
            final String all = player.userId() + " " + player.name() + " " + player.partyId() + " " + team + " " +
                data + " " + player.guild().id() + " " + player.guild().rank();
            stage.broadcast(text, 0, text.putStringWithoutLengthUtf8(0, all));
        }

        @Override
        public void leave(final int seat, final Player player, final LeaveReason reason)
        {
            show(seat + " " + player.name() + " " + reason);
        }

        @Override
        public void disconnect(final int seat)
        {
            if (change != Change.SILENT_WHEN_AWAY)
            {
                show("away " + seat);
            }
        }

        @Override
        public void reconnect(final int seat)
        {
            show("back " + seat);
            if (seat == 2 && change == Change.RELEASES_EARLY)
            {
                stage.releaseSeat(0);
            }
        }

        @Override
        public void timer(final int timer)
        {
            strikes++;
            show("strike " + timer + " " + strikes);
            if (timer == ONCE)
            {
                final int soon = change == Change.SLOWER_TIMER ? 2 : 1;
                final boolean isSoon = strikes == 1 || change == Change.MORE_TIMERS;
                stage.setTimer(change == Change.OTHER_TIMER ? ONCE - 1 : ONCE, isSoon ? soon : 11);
            }
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            buffer.putInt(offset, strikes);
            return Integer.BYTES;
        }

        @Override
        public void restore(final DirectBuffer buffer, final int offset, final int length)
        {
            strikes = buffer.getInt(offset);
        }

        private void show(final String line)
        {
            stage.broadcastState(change == Change.OTHER_KEY ? 1 : 0, text, 0, text.putStringWithoutLengthUtf8(0, line));
        }
    }
}
