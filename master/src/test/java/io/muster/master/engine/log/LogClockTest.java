package io.muster.master.engine.log;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LogClockTest
{
    private static final long DAY_MS = 86_400_000;

    private final LogClock clock = new LogClock(1_000);

    @Test
    void shouldCountTheTimeBetweenEntriesButNotAnOutage()
    {
        clock.advance(1_700_000_000_000L);
        final long startMs = clock.nowMs();

        clock.advance(1_700_000_000_100L);
        clock.advance(1_700_000_001_100L);
        assertEquals(1_100, clock.nowMs() - startMs);
        clock.advance(1_700_000_060_100L);
        assertEquals(1_200, clock.nowMs() - startMs);
        assertEquals(1_700_000_060_100L, clock.timestampMs());
    }

    /** Leases must expire even if the log contains timestamps from the future. */
    @Test
    void shouldAdvanceAfterALeaderWhoseClockWasADayAhead()
    {
        clock.advance(1_700_000_000_000L);
        clock.advance(1_700_000_000_000L + DAY_MS);
        final long aheadMs = clock.nowMs();

        for (int i = 0; i <= 50; i++)
        {
            clock.advance(1_700_000_000_000L + i * 100);
        }

        assertEquals(5_100, clock.nowMs() - aheadMs);
    }

    @Test
    void shouldAdvanceAfterASnapshotTakenWithAWrongClock()
    {
        clock.restore(1_700_000_000_000L + DAY_MS, 7_000);

        clock.advance(1_700_000_000_000L);
        clock.advance(1_700_000_000_100L);

        assertEquals(7_200, clock.nowMs());
    }
}
