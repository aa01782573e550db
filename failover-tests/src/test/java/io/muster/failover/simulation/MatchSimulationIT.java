package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** Simulates the fixed seeds of matchmaking for which the gate has no time. */
@Tag("simulation")
class MatchSimulationIT
{
    private static final int LAST_SEED = 20;

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        LongStream.rangeClosed(MatchSimulationTest.SEEDS + 1, LAST_SEED)
            .forEach(MatchSimulationTest::assertSeatsPlayers);
    }

    @Test
    void shouldGiveTheSameResultForTheSameSeed()
    {
        final long hash = hashOf(3);

        assertEquals(hash, hashOf(3));
        assertNotEquals(hash, hashOf(4));
    }

    private static long hashOf(final long seed)
    {
        return SimulationTest.run(SimulationFocus.MATCH, seed, SimulationFocus.MATCH.steps()).hash();
    }
}
