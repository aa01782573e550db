package io.muster.failover.fault.game;

import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;

/** Kills a front node after players have moved to it. They lose their connections and their game node at once. */
public final class KillFrontNode implements StoreFault
{
    private final LoseGameNode loss = LoseGameNode.killed();

    @Override
    public String name()
    {
        return "front-kill";
    }

    @Override
    public String description()
    {
        return "SIGKILL of a front node, with its players and their games";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        loss.prepare(plan.withFronts());
    }

    @Override
    public List<String> expectedLogLines()
    {
        return loss.expectedLogLines();
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes(ProcessKind.SESSION);
        IneffectiveFaultException.unless(
            Await.within(NOTICE_MS, () -> nodes.stream().allMatch((it) -> cluster.counter(it, "resumes_total") > 0)),
            "no player moved to the node of its game");
        return loss.inject(cluster);
    }
}
