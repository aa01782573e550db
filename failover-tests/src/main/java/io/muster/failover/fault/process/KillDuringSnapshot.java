package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Kills the leader while it writes a snapshot, and restarts it. It then uses the snapshot before. */
public final class KillDuringSnapshot implements Fault
{
    private static final String UNFINISHED = "snapshot_unfinished";
    private static final long POLL_MS = 5;
    private static final long SNAPSHOT_MS = 30_000;

    @Override
    public String name()
    {
        return "snapshot-kill";
    }

    @Override
    public String description()
    {
        return "SIGKILL of the leader while it writes a snapshot";
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.MASTER, "master.snapshotInterval", "2s");
    }

    /** The process may be killed in the middle of a write to the snapshot. */
    @Override
    public List<String> expectedLogLines()
    {
        return List.of("muster: M0134 .*");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SNAPSHOT_MS);
        // A snapshot is so short that the pauses of Await.within could hide it.
        while (cluster.counter(leader, UNFINISHED) != 1)
        {
            IneffectiveFaultException.unless(System.nanoTime() - deadlineNs < 0, leader + " takes no snapshot");
            Await.delay(POLL_MS);
        }
        cluster.kill(leader);
        cluster.awaitLeaderOtherThan(leader);
        cluster.restart(leader);
        return leader + " killed while it wrote a snapshot";
    }
}
