package io.muster.failover.simulation.datagram;

import io.muster.failover.simulation.node.DatagramNetwork;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;

import java.util.List;

/** Gives each connection datagrams. The invariants of play hold as they are, so the feature adds none. */
public final class DatagramFeature implements SimulatedFeature
{
    private DatagramNetwork network;

    @Override
    public List<String> invariantNames()
    {
        return List.of();
    }

    @Override
    public void join(final SimulatedWorld world)
    {
        network = new DatagramNetwork(world.schedule(), world.splitRandom());
        world.nodes().stream().filter(SimulatedSessionNode.class::isInstance)
            .forEach((node) -> ((SimulatedSessionNode)node).offerDatagrams(network));
    }

    public DatagramNetwork network()
    {
        return network;
    }
}
