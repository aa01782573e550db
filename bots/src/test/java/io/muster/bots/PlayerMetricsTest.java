package io.muster.bots;

import io.muster.bots.phase.FaultPhase;
import io.muster.bots.phase.InputLatency;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PlayerMetricsTest
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MS_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final PlayerMetrics metrics = new PlayerMetrics();
    private final WaitTimers timers = new WaitTimers(metrics);

    @Test
    void shouldReturnTheLongestWaitAroundAKill()
    {
        metrics.onWait(0, 9 * SECOND_NS);
        assertEquals(9_000, metrics.controlGapMs());

        metrics.onKilled(10 * SECOND_NS);
        metrics.onWait(9 * SECOND_NS, 11 * SECOND_NS);
        metrics.onWait(12 * SECOND_NS, 13 * SECOND_NS);
        metrics.onWait(40 * SECOND_NS, 45 * SECOND_NS);

        assertEquals(2_000, metrics.controlGapMs());
    }

    @Test
    void shouldCountAWaitWithoutAnEnd()
    {
        timers.onRequestSent(SECOND_NS);
        timers.close(4 * SECOND_NS);

        assertEquals(3_000, metrics.controlGapMs());
    }

    @Test
    void shouldContinueAWaitWhenAQueryIsRefused()
    {
        timers.onQuerySent(SECOND_NS);
        timers.onQuerySent(2 * SECOND_NS);
        timers.onQueryResult(3 * SECOND_NS);

        assertEquals(2_000, metrics.controlGapMs());
    }

    @Test
    void shouldMeasureTheTimeBetweenOutputsOnly()
    {
        timers.onOutputExpected(0);
        timers.onOutput(SECOND_NS, false);
        timers.onOutputsEnded(5 * SECOND_NS, false);
        timers.onOutputExpected(9 * SECOND_NS);
        timers.onOutput(10 * SECOND_NS, true);
        timers.onOutputsEnded(30 * SECOND_NS, true);

        assertEquals(1_000, metrics.playGapMs());
    }

    @Test
    void shouldReturnRatesSinceTheLastCall()
    {
        metrics.progress(0, 0, 0, SECOND_NS);
        for (int i = 0; i < 500; i++)
        {
            metrics.onFrame();
            metrics.onRoundTrip(SECOND_NS, SECOND_NS + 20 * MS_NS);
        }
        final SimulationProgress progress = metrics.progress(3, 2, 1, 3 * SECOND_NS);

        assertEquals(250, progress.packetsPerSecond());
        assertEquals(20.0, progress.inputP50Us() / 1_000.0, 0.1);
        assertEquals(0, metrics.progress(3, 2, 1, 4 * SECOND_NS).packetsPerSecond());
    }

    @Test
    void shouldAttributeAnInputToThePhaseInWhichItWasSent()
    {
        metrics.phases().change(FaultPhase.BEFORE, 0);
        metrics.onRoundTrip(SECOND_NS, SECOND_NS + MS_NS);
        metrics.phases().change(FaultPhase.DURING, 2 * SECOND_NS);
        metrics.onRoundTrip(3 * SECOND_NS, 3 * SECOND_NS + 4 * MS_NS);
        metrics.phases().change(FaultPhase.UNDEFINED, 4 * SECOND_NS);
        metrics.onRoundTrip(3 * SECOND_NS, 9 * SECOND_NS);
        metrics.onRoundTrip(5 * SECOND_NS, 5 * SECOND_NS + MS_NS);

        assertEquals(1, metrics.phases().latency(FaultPhase.BEFORE).inputs());
        final InputLatency during = metrics.phases().latency(FaultPhase.DURING);
        assertEquals(2, during.inputs());
        assertEquals(4_000, during.p50Us(), 10);
        assertEquals(6_000_000, during.p99Us(), 6_000);
    }
}
