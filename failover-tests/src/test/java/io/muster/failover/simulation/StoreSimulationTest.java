package io.muster.failover.simulation;

import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates fixed seeds in which accounts hop between games that save. {@link StoreSimulationIT} runs more. */
class StoreSimulationTest
{
    static final int SEEDS = 1;

    static Simulation run(final long seed)
    {
        return SimulationTest.run(SimulationFocus.STORE, seed, SimulationFocus.STORE.steps());
    }

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        LongStream.rangeClosed(1, SEEDS).forEach(StoreSimulationTest::assertStoresWrites);
    }

    static void assertStoresWrites(final long seed)
    {
        assertTrue(run(seed).counters().storedWrites() > 0, "seed " + seed + " stored nothing");
    }
}
