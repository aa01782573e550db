package io.muster.failover.simulation.device;

import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;

import java.util.List;

/** An account with a phone and a desktop. They use the world nodes of the store, and are off after the last fault. */
public final class DeviceFeature implements SimulatedFeature
{
    private static final long ACCOUNT_ID = 900;

    SimulatedDevice phone;
    SimulatedDevice desktop;
    List<SimulatedSessionNode> nodes;

    private SimulatedWorld world;
    private SeededRandom random;
    private boolean isHealed;

    @Override
    public List<String> invariantNames()
    {
        return List.of(SimulatedDevice.INVARIANT);
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        random = world.splitRandom();
        nodes = world.nodes().stream().filter(SimulatedSessionNode.class::isInstance)
            .map(SimulatedSessionNode.class::cast).toList();
        phone = new SimulatedDevice(world, ACCOUNT_ID);
        desktop = new SimulatedDevice(world, ACCOUNT_ID);
        phone.other = desktop;
        desktop.other = phone;
    }

    @Override
    public void start()
    {
        world.schedule().schedule(random.between(0, 400 * SimulatedWorld.MS), this::act);
    }

    private void act()
    {
        if (isHealed)
        {
            return;
        }
        final SimulatedDevice device = random.below(2) == 0 ? phone : desktop;
        final SimulatedSessionNode node = nodes.get(random.below(nodes.size()));
        switch (random.below(6))
        {
            case 0, 1 -> device.start(node);
            case 2 -> device.sleep();
            case 3 -> device.expireKey();
            default -> device.wake(node);
        }
        start();
    }

    @Override
    public void heal()
    {
        isHealed = true;
        phone.sleep();
        desktop.sleep();
    }
}
