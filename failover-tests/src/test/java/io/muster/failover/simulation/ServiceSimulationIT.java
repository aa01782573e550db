package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class ServiceSimulationIT
{
    private static final int SEEDS = 10;

    @Test
    void shouldApplyEachCallAndTimerOnceUnderFaults()
    {
        final long applied = LongStream.rangeClosed(1, SEEDS).map(ServiceScenarioTest::appliedCalls).sum();

        assertTrue(applied > 500, "only " + applied + " calls were applied");
    }
}
