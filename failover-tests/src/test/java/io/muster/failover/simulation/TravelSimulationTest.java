package io.muster.failover.simulation;

import io.muster.failover.simulation.travel.TravelFeature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates fixed seeds in which groups travel. */
@Tag("simulation")
class TravelSimulationTest
{
    private static final int SEEDS = Boolean.getBoolean("broad") ? 20 : 3;
    private static final int STEPS = SimulationTest.stepsOf(SimulationFocus.TRAVEL);
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    @Test
    void shouldKeepEveryGroupWholeUnderFaults()
    {
        final List<TravelFeature> runs = LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
            .mapToObj((seed) -> SimulationTest.run(SimulationFocus.TRAVEL, seed, STEPS))
            .map((simulation) -> (TravelFeature)simulation.features().get(0)).toList();

        assertTrue(runs.stream().mapToInt(TravelFeature::groupsArrived).sum() >= SEEDS, runs::toString);
        assertTrue(runs.stream().mapToInt(TravelFeature::membersReturned).sum() >= SEEDS, runs::toString);
    }
}
