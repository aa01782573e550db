package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates fixed seeds in which players mostly submit tickets. {@link MatchSimulationIT} runs more. */
@Tag("simulation")
class MatchSimulationTest
{
    static final int SEEDS = Boolean.getBoolean("broad") ? 3 : 1;
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    private static Simulation run(final long seed)
    {
        return SimulationTest.run(SimulationFocus.MATCH, seed, SimulationFocus.MATCH.steps());
    }

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).forEach(MatchSimulationTest::assertSeatsPlayers);
    }

    static void assertSeatsPlayers(final long seed)
    {
        assertTrue(run(seed).counters().matchedSeats() > 0, "seed " + seed + " seated nobody");
    }
}
