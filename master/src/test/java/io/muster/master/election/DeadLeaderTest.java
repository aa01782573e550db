package io.muster.master.election;

import io.muster.master.handover.NominationDelay;
import io.muster.node.time.RunClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DeadLeaderTest
{
    private final NominationDelay delay = new NominationDelay();
    private final List<Integer> absent = new ArrayList<>();
    private final DeadLeader last = member(30);

    @ParameterizedTest
    @CsvSource({ "true, 10, true, 100", "true, 10, false, 500", "false, 10, true, 500", "true, 30, true, 500" })
    void shouldShortenTheTimeoutOnlyWhileItFollowsALeaderWithAClosedPort(
        final boolean isInTerm, final int leaderId, final boolean isPortClosed, final long timeoutNs)
    {
        last.onCycle(true, 10, true);
        last.onCycle(isInTerm, leaderId, isPortClosed);

        assertEquals(timeoutNs, last.silenceTimeoutNs(500));
    }

    @Test
    void shouldLeaveOutOnlyALeaderWithAClosedPortAndOnceInEachElection()
    {
        last.onCycle(false, 10, false);
        assertEquals(List.of(), absent);

        last.onCycle(false, 10, true);
        last.onCycle(false, 10, true);
        last.onCycle(true, 20, true);
        assertEquals(List.of(10), absent);

        last.onCycle(false, 20, true);
        assertEquals(List.of(10, 20), absent);
    }

    @ParameterizedTest
    @CsvSource({ "10, 20, 0", "10, 30, 1", "20, 10, 0", "20, 30, 1", "30, 10, 0", "30, 20, 1" })
    void shouldNominateTheSurvivorsOnceInTheOrderOfTheirIds(final int leaderId, final int memberId, final double rank)
    {
        member(memberId).onCycle(false, leaderId, true);

        assertEquals(rank, delay.nextDouble());
        assertRandomDelay();
    }

    @Test
    void shouldKeepNoRankForALaterElection()
    {
        last.onCycle(false, 10, true);
        last.onCycle(true, 20, false);

        assertRandomDelay();
    }

    @Test
    void shouldPreferTheChoiceOfAnOperator()
    {
        delay.nominateFirst(RunClock.INSTANCE.nanoTime() + TimeUnit.DAYS.toNanos(1));
        last.onCycle(false, 10, true);

        assertEquals(0, delay.nextDouble());
    }

    private DeadLeader member(final int memberId)
    {
        return new DeadLeader(memberId, new int[]{ 10, 20, 30 }, 50, delay, absent::add);
    }

    private void assertRandomDelay()
    {
        delay.setSeed(1);
        final double factor = delay.nextDouble();
        assertTrue(factor > 0 && factor < 1, "factor " + factor);
    }
}
