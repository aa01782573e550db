package io.muster.failover.simulation;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates fixed seeds in which players mostly submit tickets. */
class MatchSimulationTest
{
    private static final int SEEDS = 20;
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    static Simulation run(final long seed)
    {
        return SimulationTest.run(SimulationFocus.MATCH, seed, SimulationFocus.MATCH.steps());
    }

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)
        {
            assertTrue(run(seed).counters().matchedSeats() > 0, "seed " + seed + " seated nobody");
        }
    }

    @Test
    void shouldGiveTheSameResultForTheSameSeed()
    {
        final long hash = run(3).hash();

        assertEquals(hash, run(3).hash());
        assertNotEquals(hash, run(4).hash());
    }
}
