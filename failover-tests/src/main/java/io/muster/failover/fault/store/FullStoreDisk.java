package io.muster.failover.fault.store;

import io.muster.console.report.LedgerCheck;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.SystemTool;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;

import java.nio.file.Path;
import java.util.Set;

/** Fills the disk of the SQLite files, and frees it some seconds after writes have begun to fail. */
public final class FullStoreDisk implements StoreFault
{
    private static final long FULL_MS = 10_000;
    /** SQLite reuses its write-ahead log, so writes fail only when a file has to grow. */
    private static final long GROWTH_MS = 120_000;

    private Path folder;

    @Override
    public String name()
    {
        return "store-disk-full";
    }

    @Override
    public String description()
    {
        return "a full disk of the SQLite store for ten seconds";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.SMALL_STORE_DISK);
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return true;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        folder = plan.storing().storeFolder();
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final String filler = folder.resolve("filler").toString();
        final long spooled;
        cluster.notifyPlayers();
        try
        {
            SystemTool.succeeds("dd", "if=/dev/zero", "of=" + filler, "bs=4k");
            IneffectiveFaultException.unless(
                Await.within(GROWTH_MS, () -> sumOf(cluster, "store_away") > 0), "no write has failed");
            Await.delay(FULL_MS);
            spooled = LedgerCheck.spooledWrites(cluster.processes());
        }
        finally
        {
            SystemTool.run("rm", "-f", filler);
        }
        awaitReturn(cluster);
        return spooled + " writes waited in the spools for the full disk";
    }
}
