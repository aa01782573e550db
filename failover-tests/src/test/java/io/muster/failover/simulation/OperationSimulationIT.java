package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static io.muster.failover.simulation.SimulationFocus.OPERATIONS;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class OperationSimulationIT
{
    private static final int SEEDS = 16;

    @Test
    void shouldKeepEveryPromiseWhileNodesAreDrainedAndRestarted()
    {
        final long inputs = LongStream.rangeClosed(1, SEEDS)
            .map((seed) -> SimulationTest.run(OPERATIONS, seed, OPERATIONS.steps()).counters().inputs()).sum();

        assertTrue(inputs > 10_000, "games received only " + inputs + " inputs");
    }
}
