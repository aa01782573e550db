package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;

/** Kills a node of a kind, another one each time. */
public final class KillNode implements Fault
{
    private static final long DOWN_MS = 2_000;

    private final ProcessKind kind;
    private int injections;

    /** @param kind of node, not a master. */
    public KillNode(final ProcessKind kind)
    {
        this.kind = kind;
    }

    @Override
    public String name()
    {
        return kind.word() + "-kill";
    }

    @Override
    public String description()
    {
        return "SIGKILL of a " + kind.word() + " node";
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes(kind);
        final LocalNode node = nodes.get(injections++ % nodes.size());
        cluster.kill(node);
        IneffectiveFaultException.unless(!node.isAlive(), node + " is still running");
        Await.delay(DOWN_MS);
        cluster.restart(node);
        return node + " killed";
    }
}
