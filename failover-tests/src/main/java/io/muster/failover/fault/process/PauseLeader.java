package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;

/** Suspends the leader for longer than its followers wait. When it is resumed, it still acts as the leader. */
public final class PauseLeader implements Fault
{
    private static final long PAUSED_MS = 2_000;

    @Override
    public String name()
    {
        return "leader-pause";
    }

    @Override
    public String description()
    {
        return "SIGSTOP of the leader for longer than the heartbeat timeout, then SIGCONT";
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final boolean isStopped = cluster.pause(leader);
        try
        {
            IneffectiveFaultException.unless(isStopped, leader + " was not suspended");
            cluster.awaitLeaderAmong(cluster.others(leader));
            Await.delay(PAUSED_MS);
        }
        finally
        {
            cluster.resume(leader);
        }
        return leader + " suspended and resumed";
    }
}
