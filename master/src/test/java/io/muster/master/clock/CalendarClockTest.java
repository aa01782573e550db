package io.muster.master.clock;

import io.muster.master.engine.log.LogClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CalendarClockTest
{
    private static final long START_MS = 1_800_000_000_000L;

    private long runningMs = START_MS;
    private long wallMs = START_MS;
    private long silenceMaxMs = 1_000;
    private boolean isStarved;
    private final CalendarClock clock =
        new CalendarClock(() -> runningMs, () -> wallMs, () -> isStarved, () -> silenceMaxMs);
    private final LogClock log = new LogClock(silenceMaxMs);

    CalendarClockTest()
    {
        log.restore(START_MS, 0);
    }

    @ParameterizedTest
    @CsvSource({ "300000", "31536000000", "-3600000" })
    void shouldFollowAStepOfTheCalendarWithoutCountingIt(final long stepMs)
    {
        run(1_000);
        wallMs += stepMs;
        run(1_000);

        assertEquals(wallMs, log.timestampMs());
        assertEquals(2_000, log.nowMs(), LogClock.TICK_MS);
        assertEquals(TimeUnit.MILLISECONDS.toNanos(runningMs), clock.convertToNanos(clock.time()));
    }

    @ParameterizedTest
    @CsvSource({ "800", "-800" })
    void shouldRemoveASmallDifferenceWithoutAStep(final long stepMs)
    {
        wallMs += stepMs;
        run(1_000);
        assertEquals(1_000, log.nowMs(), 100);

        run(9_000);
        assertEquals(wallMs, log.timestampMs(), 20);
    }

    @Test
    void shouldNotCountAPauseBelowAHigherLimitOfSilence()
    {
        silenceMaxMs = 60_000;
        log.silenceMax(silenceMaxMs);
        wallMs += 12_000;
        run(1_000);

        assertEquals(1_000, log.nowMs(), 100);
    }

    @Test
    void shouldCountAtMostAFifthWhileTheServerIsStarved()
    {
        isStarved = true;
        run(60_000);

        assertTrue(log.nowMs() >= 6_000 && log.nowMs() <= 12_000, () -> log.nowMs() + " ms");
        assertEquals(wallMs, log.timestampMs(), silenceMaxMs);
    }

    private void run(final long ms)
    {
        for (int i = 0; i < ms / 10; i++)
        {
            runningMs += 10;
            wallMs += 10;
            log.advance(clock.time());
        }
    }
}
