package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class OperationSimulationIT
{
    private static final int SEEDS = 16;

    @ParameterizedTest
    @EnumSource(names = { "OPERATIONS", "ISOLATION" })
    void shouldKeepEveryPromiseWhileNodesAreDrainedRestartedOrIsolated(final SimulationFocus focus)
    {
        final long inputs = LongStream.rangeClosed(1, SEEDS)
            .map((seed) -> SimulationTest.run(focus, seed, focus.steps()).counters().inputs()).sum();

        assertTrue(inputs > 10_000, "games received only " + inputs + " inputs");
    }
}
