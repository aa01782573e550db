package io.muster.failover.fault.disk;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.Interposer;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;

import java.util.List;
import java.util.Set;

/** Delays the syncs of one master by seconds, or lets them fail, for some seconds. */
public final class FailingDisk implements Fault
{
    private static final long SYNC_MS = 4_000;
    private static final long SICK_MS = 5_000;

    private final boolean isLeader;
    private final boolean isSlow;

    /**
     * @param isLeader true for the leader's disk, false for a follower's.
     * @param isSlow   true for slow syncs, false for failing ones.
     */
    public FailingDisk(final boolean isLeader, final boolean isSlow)
    {
        this.isLeader = isLeader;
        this.isSlow = isSlow;
    }

    @Override
    public String name()
    {
        return (isLeader ? "leader" : "follower") + (isSlow ? "-disk-slow" : "-disk-fails");
    }

    @Override
    public String description()
    {
        return "each sync of " + (isLeader ? "the leader" : "a follower") + (isSlow ? " takes 4 s" : " fails") +
            ", for five seconds";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.COMPILER);
    }

    @Override
    public List<String> expectedLogLines()
    {
        return ExpectedDiskErrors.LINES;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode node = isLeader ? leader : cluster.others(leader).get(0);
        final Interposer interposer = cluster.interposer();
        final long before = interposer.alteredCalls(node);
        cluster.notifyPlayers();
        if (isSlow)
        {
            interposer.slowSync(node, SYNC_MS);
        }
        else
        {
            interposer.failSync(node, Interposer.EIO);
        }
        Await.delay(SICK_MS);
        interposer.slowSync(node, 0);
        interposer.failSync(node, 0);
        cluster.restartIfStopped(node);
        final long hits = interposer.alteredCalls(node) - before;
        IneffectiveFaultException.unless(hits > 0, "no sync of " + node + " was affected");
        return hits + (isSlow ? " slow" : " failed") + " syncs of " + node;
    }
}
