package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.LocalNode;

import java.util.List;

/** Stops and restarts one node after another, as for an upgrade. */
public final class RollingRestart implements Fault
{
    @Override
    public String name()
    {
        return "rolling-restart";
    }

    @Override
    public String description()
    {
        return "every node stopped in order and restarted, one after another";
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes();
        for (final LocalNode node : nodes)
        {
            cluster.stop(node);
            IneffectiveFaultException.unless(!node.isAlive(), node + " is still running");
            cluster.restart(node);
            cluster.awaitAllHealthy();
        }
        return nodes.size() + " nodes restarted";
    }
}
