package io.muster.failover.fault.network;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Isolates nodes one by one, and reconnects them one by one in another order. */
public final class StaggeredIsolation implements Fault
{
    private static final long STEP_MS = 400;
    private static final int CUT_OFF = 4;

    private final long seed = System.nanoTime();
    private final Random random = new Random(seed);

    @Override
    public String name()
    {
        return "swizzle";
    }

    @Override
    public String description()
    {
        return "four nodes isolated one by one, and reconnected in another order";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> all = cluster.processes().nodes();
        final List<LocalNode> nodes = new ArrayList<>(all);
        Collections.shuffle(nodes, random);
        final List<LocalNode> isolated = nodes.subList(0, CUT_OFF);
        final String order = isolated.toString();
        cluster.notifyPlayers();
        final long dropped;
        try
        {
            isolated.forEach((node) ->
            {
                cluster.network().isolate(node, all);
                Await.delay(STEP_MS);
            });
            Collections.shuffle(isolated, random);
            isolated.forEach((node) ->
            {
                all.forEach((other) -> cluster.network().reconnect(node, other));
                Await.delay(STEP_MS);
            });
        }
        finally
        {
            cluster.notifyPlayers();
            dropped = cluster.network().heal();
        }
        IneffectiveFaultException.unless(dropped > 0, "no packet was dropped");
        return dropped + " packets dropped, " + order + " isolated, " + isolated + " reconnected, seed " + seed;
    }
}
