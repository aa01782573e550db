package io.muster.failover.fault.disk;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;

import java.util.List;
import java.util.Set;

/** Fills the disk of a master, and frees it after some seconds. */
public final class FullDisk implements Fault
{
    private static final long FULL_MS = 5_000;
    private static final long LEFT_MAX = 1 << 20;

    private final boolean isLeader;

    private FullDisk(final boolean isLeader)
    {
        this.isLeader = isLeader;
    }

    public static FullDisk leader()
    {
        return new FullDisk(true);
    }

    public static FullDisk follower()
    {
        return new FullDisk(false);
    }

    @Override
    public String name()
    {
        return isLeader ? "leader-disk-full" : "follower-disk-full";
    }

    @Override
    public String description()
    {
        return "a full disk of " + (isLeader ? "the leader" : "a follower") + " for five seconds";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.MOUNTS, FaultRequirement.PYTHON);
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
        final long left;
        try
        {
            left = cluster.fillDisk(node);
            Await.delay(FULL_MS);
        }
        finally
        {
            cluster.freeDisk(node);
        }
        cluster.restartIfStopped(node);
        IneffectiveFaultException.unless(left < LEFT_MAX, left + " bytes were left on the disk");
        return left + " bytes left on the disk of " + node;
    }
}
