package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;

/** Suspends a session node or a game node for longer than its lease. Standbys take over the games. */
public final class PauseNode implements Fault
{
    private static final long PAUSED_MS = 8_000;

    private final ProcessKind kind;
    private int injections;

    /** @param kind of node, not a master. */
    public PauseNode(final ProcessKind kind)
    {
        this.kind = kind;
    }

    @Override
    public String name()
    {
        return kind.word() + "-pause";
    }

    @Override
    public String description()
    {
        return "SIGSTOP of a " + kind.word() + " node for longer than its lease, then SIGCONT";
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes(kind);
        final LocalNode node = nodes.get(injections++ % nodes.size());
        final boolean isStopped = cluster.pause(node);
        try
        {
            IneffectiveFaultException.unless(isStopped, node + " was not suspended");
            Await.delay(PAUSED_MS);
        }
        finally
        {
            cluster.resume(node);
        }
        return node + " suspended and resumed";
    }
}
