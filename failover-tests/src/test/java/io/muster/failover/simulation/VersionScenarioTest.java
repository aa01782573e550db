package io.muster.failover.simulation;

import io.muster.failover.simulation.version.VersionFeature;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

class VersionScenarioTest
{
    /** The standbys, takeovers and resumed games of one seed must all keep their versions. */
    @Test
    void shouldContinueInstancesOfReplacedVersions()
    {
        final Simulation simulation =
            SimulationTest.run(SimulationFocus.VERSIONS, 2, SimulationTest.stepsOf(SimulationFocus.VERSIONS));

        assertTrue(((VersionFeature)simulation.features().get(0)).copiesOfOldVersions() > 0);
    }
}
