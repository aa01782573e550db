package io.muster.failover.fault.store;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.Arrays;

/** Kills all world nodes at once while players earn coins. The games go on, and their writes wait in the spools. */
public final class RestartWorldNodes implements StoreFault
{
    private static final long DOWN_MS = 7_000;

    @Override
    public String name()
    {
        return "worlds-away";
    }

    @Override
    public String description()
    {
        return "SIGKILL of all world nodes for longer than their lease";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return true;
    }

    @Override
    public boolean mayStopNodes()
    {
        return true;
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        StoreFault.super.preparePlayers(players);
        players.mayLackWorldNodes = true;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.storing();
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode[] nodes = cluster.processes().nodes(ProcessKind.WORLD).toArray(LocalNode[]::new);
        IneffectiveFaultException.unless(sumOf(cluster, "slots") > 0, "the world nodes had no slots");
        cluster.kill(nodes);
        Await.delay(DOWN_MS);
        cluster.restart(nodes);
        return Arrays.toString(nodes) + " killed";
    }
}
