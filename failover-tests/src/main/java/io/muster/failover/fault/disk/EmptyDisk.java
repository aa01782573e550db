package io.muster.failover.fault.disk;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.Locale;

/** Replaces the disk of a follower by an empty one; it must recover by itself within a minute. */
public final class EmptyDisk implements Fault
{
    private static final long BACK_MS = 60_000;
    private static final String PURGED = "log_start_position";

    private final boolean isPurged;

    /** @param isPurged true if the others have purged the beginning of the log. */
    public EmptyDisk(final boolean isPurged)
    {
        this.isPurged = isPurged;
    }

    @Override
    public String name()
    {
        return isPurged ? "disk-lost-purged" : "disk-lost";
    }

    @Override
    public String description()
    {
        return "a follower restarts with an empty disk" +
            (isPurged ? ", and the others have purged the beginning of the log" : "");
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        if (isPurged)
        {
            plan.with(ProcessKind.MASTER, "master.snapshotInterval", "3s").with(ProcessKind.MASTER,
                "master.keepSnapshots", "1")
                .with(ProcessKind.MASTER, "master.logTerm", "64k").with(ProcessKind.MASTER, "master.segment", "64k");
        }
    }

    /** Lines about the empty disk, and about the source of the copy. */
    @Override
    public List<String> expectedLogLines()
    {
        return List.of("muster: M013[79] .*");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode node = cluster.others(leader).get(0);
        if (isPurged)
        {
            IneffectiveFaultException.unless(
                Await.within(BACK_MS, () -> cluster.counter(leader, PURGED) > 0), leader + " has purged nothing");
        }
        cluster.kill(node);
        final long bytes = cluster.wipe(node);
        final long beganNs = System.nanoTime();
        cluster.restart(node);
        final boolean isBack = Await.within(BACK_MS, () -> cluster.isHealthy(node));
        final long tookMs = (System.nanoTime() - beganNs) / 1_000_000;
        if (!isBack)
        {
            throw new IllegalStateException(node + " did not recover within a minute from an empty disk");
        }
        return String.format(Locale.ROOT, "%,d bytes of %s deleted; it recovered after %,d ms", bytes, node, tookMs);
    }
}
