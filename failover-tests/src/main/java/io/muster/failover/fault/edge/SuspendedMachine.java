package io.muster.failover.fault.edge;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;

/**
 * Suspends the leader, a session node and a game node at the same moment, as if their virtual machine migrated. After
 * ten seconds or more they must not continue with their outdated state, so they end and are restarted.
 */
public final class SuspendedMachine implements Fault
{
    private static final long[] SUSPENDED_MS = {12_000, 30_000};
    private static final long END_MS = 10_000;

    @Override
    public String name()
    {
        return "edge-freeze";
    }

    @Override
    public String description()
    {
        return "SIGSTOP of the leader, a session node and a game node for 12 s, and again for 30 s";
    }

    @Override
    public List<String> expectedLogLines()
    {
        return List.of(
            "muster: " + ErrorCode.SUSPENDED.code() + " .*",
            // Aeron may notice the suspension just before the process ends.
            "muster: survived io.aeron.exceptions.ConductorServiceTimeoutException: .*",
            "muster: survived io.aeron.cluster.client.ClusterEvent: ERROR - local archive is not connected");
    }

    @Override
    public boolean isCompared()
    {
        return true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        for (final long suspendedMs : SUSPENDED_MS)
        {
            final List<LocalNode> nodes = List.of(
                cluster.awaitLeader(),
                cluster.sessions().get(0),
                cluster.processes().nodes(ProcessKind.GAME).get(0));
            suspend(cluster, nodes, suspendedMs);
            nodes.forEach((node) -> awaitEnd(cluster, node));
            cluster.awaitAllHealthy();
        }
        return "three processes suspended for 12 s and for 30 s; each ended with " + ErrorCode.SUSPENDED.code() +
            " and was restarted";
    }

    private static void suspend(final FaultyCluster cluster, final List<LocalNode> nodes, final long suspendedMs)
    {
        try
        {
            nodes.forEach((node) ->
                IneffectiveFaultException.unless(cluster.pause(node), node + " was not suspended"));
            Await.delay(suspendedMs);
        }
        finally
        {
            nodes.forEach(cluster::resume);
        }
    }

    private static void awaitEnd(final FaultyCluster cluster, final LocalNode node)
    {
        if (!Await.within(END_MS, () -> !node.isAlive()))
        {
            cluster.addViolation(node + " continued after its suspension");
        }
    }
}
