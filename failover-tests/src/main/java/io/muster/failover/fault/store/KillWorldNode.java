package io.muster.failover.fault.store;

import io.muster.codecs.world.SlotTable;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Kills a world node, another one each time, until the other node has all slots. No request may fail. */
public final class KillWorldNode implements StoreFault
{
    private static final long DOWN_MS = 2_000;

    private int injections;

    @Override
    public String name()
    {
        return "world-kill";
    }

    @Override
    public String description()
    {
        return "SIGKILL of a world node for longer than its lease";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.storing();
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes(ProcessKind.WORLD);
        final LocalNode node = nodes.get(injections++ % nodes.size());
        final long slots = cluster.counter(node, "slots");
        IneffectiveFaultException.unless(slots > 0, node + " had no slots");
        final long killedNs = System.nanoTime();
        cluster.kill(node);
        if (!Await.within(NOTICE_MS, () -> sumOf(cluster, "slots") == SlotTable.SLOTS))
        {
            cluster.addViolation("no other node took the slots of " + node);
        }
        final long movedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNs);
        Await.delay(DOWN_MS);
        cluster.restart(node);
        return node + " killed; its " + slots + " slots moved after " + movedMs + " ms";
    }
}
