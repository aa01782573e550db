package io.muster.game.worker;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import org.junit.jupiter.api.Test;

import static io.muster.game.worker.WorkerFixture.LIMITS;
import static org.junit.jupiter.api.Assertions.assertEquals;

class TickTest
{
    private static final int AGE_S = 1_000;

    /** Records the last tick of its only game. */
    private static final class TickRecordingGame implements GameType, Game
    {
        private long last;

        @Override
        public String name()
        {
            return "metronome";
        }

        @Override
        public int seatsMax()
        {
            return 1;
        }

        @Override
        public int ticksPerSecond()
        {
            return TICKS_PER_SECOND_MAX;
        }

        @Override
        public Game newGame()
        {
            return this;
        }

        @Override
        public void init(final Stage stage)
        {
            last = 0;
        }

        @Override
        public void tick(final long tick)
        {
            last = tick;
        }
    }

    /** A tick interval is not a whole number of nanoseconds. After this time an error of 10 ppm is visible. */
    @Test
    void shouldKeepTicksProportionalToTheAgeOfAnInstance()
    {
        final TickRecordingGame game = new TickRecordingGame();
        final WorkerFixture fixture = new WorkerFixture(LIMITS, game);
        fixture.start(1, "metronome", 1);
        fixture.work();

        fixture.advance(AGE_S * 1_000);
        assertEquals((long)AGE_S * GameType.TICKS_PER_SECOND_MAX, game.last, 1);

        fixture.stall(AGE_S * 1_000);
        fixture.advance(10);
        assertEquals(2L * AGE_S * GameType.TICKS_PER_SECOND_MAX, game.last, 2);
    }
}
