package io.muster.failover.fault.edge;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;

import java.util.List;
import java.util.Set;

/**
 * Restarts a follower with another address and the same name, as Kubernetes does. Then kills the other follower, so
 * that nothing is committed until the leader reaches the new address.
 */
public final class ChangedAddress implements Fault
{
    private static final long COMMIT_MS = 20_000;

    @Override
    public String name()
    {
        return "edge-address-change";
    }

    @Override
    public String description()
    {
        return "a follower restarts with another address and the same name; then the other follower is killed";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES, FaultRequirement.HOST_NAMES);
    }

    @Override
    public boolean isCompared()
    {
        return true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final List<LocalNode> followers = cluster.others(leader);
        final LocalNode moved = followers.get(0);
        final LocalNode other = followers.get(1);
        cluster.kill(moved);
        final String address = cluster.network().changeAddress(moved);
        cluster.restart(moved);
        cluster.awaitAllHealthy();

        cluster.kill(other);
        try
        {
            final long position = cluster.counter(leader, NodeStatus.POSITION);
            if (!Await.within(COMMIT_MS, () -> cluster.counter(leader, NodeStatus.POSITION) > position))
            {
                cluster.addViolation(moved + " and the leader have committed nothing within " + COMMIT_MS + " ms");
            }
        }
        finally
        {
            cluster.restart(other);
        }
        return moved + " returned with the address " + address + " and formed a quorum with the leader";
    }
}
