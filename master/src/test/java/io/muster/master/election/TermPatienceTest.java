package io.muster.master.election;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TermPatienceTest
{
    private long timeoutMs;
    private final TermPatience patience =
        new TermPatience(TimeUnit.MILLISECONDS.toNanos(500), (ns) -> timeoutMs = TimeUnit.NANOSECONDS.toMillis(ns));

    @Test
    void shouldDetectACrashAsQuicklyAsEverFromTheFirstCommit()
    {
        assertEquals(2_000, timeoutInTerm(96, 0));
        assertEquals(2_000, timeoutInTerm(96, 20));
        assertEquals(500, timeoutInTerm(192, 40));
    }

    @Test
    void shouldNotTakeTheRareTicksOfAnIdleClusterForASlowMachine()
    {
        timeoutInTerm(96, 0);
        assertEquals(500, timeoutInTerm(192, 600));
    }

    @Test
    void shouldStayPatientForAWhileAfterALateCommit()
    {
        timeoutInTerm(96, 0);
        assertEquals(2_000, timeoutInTerm(192, 1_500));
        assertEquals(2_000, timeoutInTerm(288, 29_000));
        assertEquals(500, timeoutInTerm(384, 30_000));
    }

    @Test
    void shouldWaitLongestOnlyAfterATermWithoutACommit()
    {
        timeoutInTerm(96, 0);
        patience.onCycle(false, 96, 2_000);
        assertEquals(8_000, timeoutInTerm(192, 3_000));
        assertEquals(500, timeoutInTerm(288, 3_100));
        patience.onCycle(false, 288, 4_000);
        assertEquals(2_000, timeoutInTerm(288, 5_000));
    }

    private long timeoutInTerm(final long commitPosition, final long cycleMs)
    {
        patience.onCycle(true, commitPosition, cycleMs);
        return timeoutMs;
    }
}
