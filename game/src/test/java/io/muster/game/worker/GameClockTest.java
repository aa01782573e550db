package io.muster.game.worker;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import io.muster.game.journal.JournalReplay;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GameClockTest
{
    private static final long START_MS = 1_800_000_000_000L;

    /** A game that broadcasts its time in each tick, and notes it. */
    private record ClockType(List<Long> times) implements GameType
    {
        @Override
        public String name()
        {
            return "clock";
        }

        @Override
        public int seatsMax()
        {
            return 1;
        }

        @Override
        public Game newGame()
        {
            return new Game()
            {
                private Stage stage;

                @Override
                public void init(final Stage newStage)
                {
                    stage = newStage;
                }

                @Override
                public void tick(final long tick)
                {
                    times.add(stage.nowMs());
                    final byte[] time = Long.toString(stage.nowMs()).getBytes(StandardCharsets.US_ASCII);
                    stage.broadcast(new UnsafeBuffer(time), 0, time.length);
                }

                @Override
                public int snapshot(final MutableDirectBuffer buffer, final int offset)
                {
                    return 0;
                }

                @Override
                public void restore(final DirectBuffer buffer, final int offset, final int length)
                {
                }
            };
        }
    }

    @Test
    void shouldFollowTheNodeWithoutGoingBackAndReplayTheSameTimes(@TempDir final Path dir)
    {
        final ClockType live = new ClockType(new ArrayList<>());
        final TestCapture capture = new TestCapture(dir);
        try
        {
            final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS, capture.journal(), live);
            fixture.startMs = START_MS;
            fixture.start(1, live.name(), 1);
            for (final long jumpMs : new long[]{ 0, 3_600_000, -2_000 })
            {
                fixture.startMs += jumpMs;
                fixture.advance(3_000);
                assertEquals(fixture.epochMs(), live.times.get(live.times.size() - 1), 550);
            }
            capture.flush();

            assertEquals(live.times.stream().sorted().toList(), live.times);
            final ClockType replayed = new ClockType(new ArrayList<>());
            assertNull(capture.replay(1, List.of(replayed), 1).difference());
            assertEquals(live.times, replayed.times);
            final JournalReplay fromState = capture.replay(1, List.of(replayed), 200);
            assertTrue(fromState.difference() == null && fromState.outputsCompared() > 0);
        }
        finally
        {
            capture.close();
        }
    }
}
