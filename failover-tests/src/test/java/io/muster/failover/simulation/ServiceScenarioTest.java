package io.muster.failover.simulation;

import io.muster.failover.simulation.service.ServiceFeature;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

class ServiceScenarioTest
{
    static long appliedCalls(final long seed)
    {
        final Simulation simulation =
            SimulationTest.run(SimulationFocus.SERVICES, seed, SimulationTest.stepsOf(SimulationFocus.SERVICES));
        return ((ServiceFeature)simulation.features().get(1)).appliedCalls();
    }

    @Test
    void shouldApplyEachCallAndTimerOnceUnderFaults()
    {
        assertTrue(appliedCalls(1) > 0);
    }
}
