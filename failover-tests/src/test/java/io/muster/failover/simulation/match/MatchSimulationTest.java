package io.muster.failover.simulation.match;

import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MatchSimulationTest
{
    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        // In the last three a withdrawal once met back-pressure, and its ticket stayed at the match node.
        for (final long seed : LongStream.concat(LongStream.rangeClosed(1, 20), LongStream.of(47, 121, 135)).toArray())
        {
            assertTrue(MatchSimulation.run(seed) > 0, "seed " + seed + " seated nobody");
        }
    }

    @Test
    void shouldGiveTheSameResultForTheSameSeed()
    {
        final long digest = MatchSimulation.worldAfter(3).digest;
        assertEquals(digest, MatchSimulation.worldAfter(3).digest);
        assertNotEquals(digest, MatchSimulation.worldAfter(4).digest);
    }
}
