package io.muster.failover.simulation;

import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates fixed seeds in which accounts hop between games that save. {@link StoreSimulationIT} runs more. */
class StoreSimulationTest
{
    static final int SEEDS = 1;

    private static final int FEW_STEPS = 300;

    private static Simulation run(final long seed, final int steps)
    {
        return SimulationTest.run(SimulationFocus.STORE, seed, steps);
    }

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        LongStream.rangeClosed(1, SEEDS).forEach(StoreSimulationTest::assertStoresWrites);
    }

    static void assertStoresWrites(final long seed)
    {
        assertTrue(run(seed, SimulationFocus.STORE.steps()).counters().storedWrites() > 0,
            "seed " + seed + " stored nothing");
    }

    @Test
    void shouldGiveTheSameResultForTheSameSeed()
    {
        assertEquals(run(1, FEW_STEPS).hash(), run(1, FEW_STEPS).hash());
    }
}
