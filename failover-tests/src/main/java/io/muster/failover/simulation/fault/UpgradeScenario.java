package io.muster.failover.simulation.fault;

import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.master.engine.settings.FeatureLevel;

import java.util.List;

/**
 * Upgrades the nodes one after the other, while an operator tries again and again to finalize the upgrade. At the end
 * one node returns to its earlier build.
 */
public record UpgradeScenario(SimulationScheduler schedule, SimulatedCluster cluster, List<SimulatedNode> nodes)
{
    private static final int SEEDS_ONE_IN = 8;
    private static final int ATTEMPTS = 40;

    /** True if the simulation of a seed has an upgrade. Snapshots of an older build have no feature level. */
    public boolean isFor(final long seed)
    {
        return Math.floorMod(seed, SEEDS_ONE_IN) == SEEDS_ONE_IN - 1 && !cluster.settings().isOlderBuild();
    }

    /** Lets the log and the nodes begin at the level of the last release. Call this before the world starts. */
    public void beginWithRelease()
    {
        cluster.beginAt(SimulatedCluster.RELEASED_LEVEL);
        nodes.forEach(SimulatedNode::beginWithRelease);
    }

    /** Schedules all steps within a time. */
    public void start(final long durationNs)
    {
        for (int i = 0; i < nodes.size(); i++)
        {
            final SimulatedNode node = nodes.get(i);
            schedule.schedule(durationNs / 2 * (i + 1) / nodes.size(), () -> node.install(FeatureLevel.NEWEST));
        }
        for (int i = 1; i < ATTEMPTS; i++)
        {
            schedule.schedule(durationNs * i / ATTEMPTS, this::raiseLevel);
        }
        schedule.schedule(durationNs / 4 * 3, () -> nodes.get(0).install(SimulatedCluster.RELEASED_LEVEL));
    }

    private void raiseLevel()
    {
        if (cluster.leader() != null)
        {
            cluster.leader().onIngress(SimulatedCluster.raiseFeatureLevel(FeatureLevel.NEWEST));
        }
    }
}
