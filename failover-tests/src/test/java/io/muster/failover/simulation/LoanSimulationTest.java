package io.muster.failover.simulation;

import io.muster.failover.simulation.runtime.LoanEvent;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulationCounters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates fixed seeds in which workers borrow the sockets of busy players. */
@Tag("simulation")
class LoanSimulationTest
{
    private static final int SEEDS = Boolean.getBoolean("broad") ? 20 : 4;

    @Test
    void shouldKeepEveryPromiseWhileSocketsAreLent()
    {
        final SimulationCounters counters = new SimulationCounters();
        for (long seed = 1; seed <= SEEDS; seed++)
        {
            counters.add(SimulationTest.run(SimulationFocus.LOANS, seed, SimulationFocus.LOANS.steps()).counters());
        }

        for (final LoanEvent event : LoanEvent.values())
        {
            assertTrue(counters.of(event) > 0, "no " + event.description());
        }
        assertTrue(counters.of(SimulatedFault.SHORT_WRITE) > 0, "no short write");
        assertTrue(counters.of(SimulatedFault.TAKE_BACK) > 0, "no socket is taken back at a random moment");
    }
}
