package io.muster.failover.simulation;

import io.muster.failover.simulation.area.AreaFeature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class AreaSimulationIT
{
    private static final int SEEDS = 10;

    @Test
    void shouldKeepEveryPromiseUnderFaults()
    {
        final List<AreaFeature> runs = LongStream.rangeClosed(1, SEEDS)
            .mapToObj((seed) -> SimulationTest.run(SimulationFocus.AREAS, seed, SimulationFocus.AREAS.steps()))
            .map((simulation) -> (AreaFeature)simulation.features().get(0)).toList();

        assertTrue(runs.stream().mapToInt(AreaFeature::arrivals).sum() > 1_000, "too few transfers");
        assertTrue(runs.stream().mapToInt(AreaFeature::returns).sum() > 100, "too few returns");
    }
}
