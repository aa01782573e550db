package io.muster.failover.simulation;

import io.muster.failover.simulation.version.VersionFeature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class VersionSimulationIT
{
    private static final int SEEDS = 10;

    @Test
    void shouldKeepTheVersionOfEachInstanceUnderFaults()
    {
        final int copies = LongStream.rangeClosed(1, SEEDS)
            .mapToObj((seed) -> SimulationTest.run(SimulationFocus.VERSIONS, seed, SimulationFocus.VERSIONS.steps()))
            .mapToInt((simulation) -> ((VersionFeature)simulation.features().get(0)).copiesOfOldVersions()).sum();

        assertTrue(copies > 100, "only " + copies + " copies of old versions");
    }
}
