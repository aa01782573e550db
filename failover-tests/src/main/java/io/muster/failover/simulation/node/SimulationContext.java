package io.muster.failover.simulation.node;

import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.runtime.SimulationScheduler;

/**
 * The services that a simulated node uses.
 *
 * @param schedule the only clock.
 * @param cluster  the master, and the network to other nodes.
 * @param observer receives everything that invariants check.
 * @param counters of the faults.
 */
public record SimulationContext(
    SimulationScheduler schedule, SimulatedCluster cluster, NodeObserver observer, SimulationCounters counters)
{
}
