package io.muster.master.clock;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClockWatchTest
{
    private static final long MS = 1_000_000;
    private static final long TICK_MS = 100;
    private static final long DAY_MS = 86_400_000;

    private final List<String> warnings = new ArrayList<>();
    private final ClockWatch watch = new ClockWatch(() -> this.wallMs, warnings::add);
    private long wallMs = 1_700_000_000_000L;
    private long nowNs = -5_000 * MS;

    @Test
    void shouldWarnOnceWhenAFollowerWithAWrongClockLeads()
    {
        run(30, wallMs - DAY_MS, TICK_MS, false);
        assertEquals(List.of(), warnings);

        run(50, wallMs, TICK_MS, true);

        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).startsWith("M0143 ") && warnings.get(0).contains(" 86400 s ahead of the log's"),
            warnings.get(0));
    }

    @Test
    void shouldWarnAgainWhenTheWallClockOfTheLeaderIsSetOnceMore()
    {
        run(30, wallMs, TICK_MS, true);
        assertEquals(List.of(), warnings);

        run(50, wallMs + 3_600_000, TICK_MS, true);
        run(50, wallMs + 7_200_000, TICK_MS, true);

        assertEquals(2, warnings.size());
        assertTrue(warnings.get(0).contains(" 3600 s behind the log's time"), warnings.get(0));
        assertTrue(warnings.get(1).contains(" 7200 s behind the log's time"), warnings.get(1));
    }

    /** The whole cluster was down for a day: the replayed log is old, and no clock is wrong. */
    @Test
    void shouldNotTakeAnOldLogForAWrongClock()
    {
        run(50, wallMs - DAY_MS, 20 * TICK_MS, false);
        run(50, wallMs - DAY_MS, 0, true);
        run(50, wallMs, TICK_MS, true);

        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldNotTakeASteadyLagForAWrongClock()
    {
        run(30, wallMs, TICK_MS, false);
        run(50, wallMs - 8_000, TICK_MS, false);
        watch.onTerm();
        run(50, wallMs, TICK_MS, true);

        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldWarnWhenTheWallClockOfAFollowerWasSetAheadDuringATerm()
    {
        run(30, wallMs, TICK_MS, false);
        wallMs += DAY_MS;
        run(30, wallMs - DAY_MS, TICK_MS, false);
        watch.onTerm();
        run(50, wallMs - DAY_MS, TICK_MS, true);

        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains(" 86400 s ahead of"), warnings.get(0));
    }

    /** Runs for so many ticks, each with a timestamp that is so much later than the one before. */
    private void run(final int ticks, final long firstTimestampMs, final long stepMs, final boolean isLeader)
    {
        for (int i = 0; i < ticks; i++)
        {
            watch.onTick(firstTimestampMs + i * stepMs);
            watch.poll(isLeader, nowNs);
            wallMs += TICK_MS;
            nowNs += TICK_MS * MS;
        }
    }
}
