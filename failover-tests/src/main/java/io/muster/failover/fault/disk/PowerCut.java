package io.muster.failover.fault.disk;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;

import java.util.List;
import java.util.Set;

/** Cuts the power of one machine, or of all three at once: data that was written and not synced is lost. */
public final class PowerCut implements Fault
{
    private static final long OFF_MS = 500;

    private final boolean isAll;

    private PowerCut(final boolean isAll)
    {
        this.isAll = isAll;
    }

    public static PowerCut leader()
    {
        return new PowerCut(false);
    }

    public static PowerCut all()
    {
        return new PowerCut(true);
    }

    @Override
    public String name()
    {
        return isAll ? "power-cut-all" : "power-cut";
    }

    @Override
    public String description()
    {
        return (isAll ? "a power cut of all masters at once" : "a power cut of the leader") +
            ": data that was not synced is lost";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.MOUNTS, FaultRequirement.PYTHON);
    }

    /** The disk reports errors shortly before the process is killed. */
    @Override
    public List<String> expectedLogLines()
    {
        return ExpectedDiskErrors.LINES;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode[] nodes = isAll ? cluster.masters().toArray(LocalNode[]::new) : new LocalNode[]{leader};
        final long lostBytes = cluster.cutPower(nodes);
        Await.delay(OFF_MS);
        cluster.restart(nodes);
        IneffectiveFaultException.unless(lostBytes > 0, "no unsynced data was lost");
        return lostBytes + " unsynced bytes lost";
    }
}
