package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Simulates the fixed seeds of the store for which the gate has no time. */
@Tag("simulation")
class StoreSimulationIT
{
    private static final int LAST_SEED = 20;

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        LongStream.rangeClosed(StoreSimulationTest.SEEDS + 1, LAST_SEED)
            .forEach(StoreSimulationTest::assertStoresWrites);
    }

    @Test
    void shouldGiveTheSameResultForTheSameSeed()
    {
        assertEquals(StoreSimulationTest.run(1).hash(), StoreSimulationTest.run(1).hash());
    }
}
