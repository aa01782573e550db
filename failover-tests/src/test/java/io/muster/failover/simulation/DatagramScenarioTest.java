package io.muster.failover.simulation;

import io.muster.failover.simulation.datagram.DatagramFeature;
import io.muster.failover.simulation.node.DatagramNetwork;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

class DatagramScenarioTest
{
    static DatagramNetwork run(final long seed)
    {
        return ((DatagramFeature)SimulationTest.run(SimulationFocus.DATAGRAMS, seed, SimulationFocus.DATAGRAMS.steps())
            .features().get(0)).network();
    }

    @Test
    void shouldKeepEveryPromiseOfPlayWhileDatagramsAreLostRepeatedAndBlocked()
    {
        final DatagramNetwork network = run(1);

        assertTrue(network.messages > 200 && network.blocks > 0, network.messages + " in " + network.blocks);
    }
}
