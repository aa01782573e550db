package io.muster.failover.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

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
}
