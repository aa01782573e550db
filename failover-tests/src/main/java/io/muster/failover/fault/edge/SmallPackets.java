package io.muster.failover.fault.edge;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.MtuLimit;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;

import java.util.Set;

/**
 * Lowers the MTU between all nodes to 1,280 bytes, the least that IPv6 guarantees, and drops fragments of packets as
 * many firewalls do. With {@code node.mtu = 1216} no packet of a node is fragmented.
 */
public final class SmallPackets implements Fault
{
    private static final int MTU = 1_280;
    private static final int PROBE_BYTES = 1_400;
    private static final long LASTS_MS = 15_000;

    @Override
    public String name()
    {
        return "edge-mtu";
    }

    @Override
    public String description()
    {
        return "an MTU of 1,280 bytes between all nodes, and a firewall that drops fragments";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES);
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        for (final ProcessKind kind : ProcessKind.values())
        {
            plan.with(kind, "node.mtu", "1216");
        }
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final long dropped;
        try (MtuLimit limit = cluster.network().limitMtu(MTU))
        {
            Await.delay(LASTS_MS);
            final long ofNodes = limit.fragmentsDropped();
            if (ofNodes != 0)
            {
                cluster.addViolation(ofNodes + " fragments of packets between nodes were dropped");
            }
            limit.sendProbe(cluster.sessions().get(0), cluster.awaitLeader(), PROBE_BYTES);
            dropped = limit.fragmentsDropped() - ofNodes;
        }
        IneffectiveFaultException.unless(dropped > 0, "a packet of " + PROBE_BYTES + " bytes was not dropped");
        return "a packet of " + PROBE_BYTES + " bytes was fragmented and dropped, and none of a node";
    }
}
