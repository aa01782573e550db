package io.muster.failover.fault.store;

import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;
import io.muster.world.sql.LocalPostgres;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Kills the primary of PostgreSQL with the store and the accounts, and promotes its synchronous standby. */
public final class DatabaseFailover implements StoreFault
{
    /** The time that a supervisor of the database takes to notice the failure. Meanwhile only the standby replies. */
    private static final long UNNOTICED_MS = 5_000;
    private static final long LOGIN_MS_MAX = 5_000;
    private static final long ATTEMPT_PAUSE_MS = 100;

    private LocalPostgres primary;
    private LocalPostgres standby;

    @Override
    public String name()
    {
        return "store-failover";
    }

    @Override
    public String description()
    {
        return "SIGKILL of the primary of PostgreSQL, whose synchronous standby is promoted";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.POSTGRESQL);
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return true;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        primary = new LocalPostgres();
        standby = new LocalPostgres(primary);
        plan.storing();
        for (final String database : List.of("store", "accounts"))
        {
            final String url = primary.createDatabase(database).toString()
                .replace("//", "//127.0.0.1:" + standby.port() + ",");
            plan.with(ProcessKind.WORLD, database + ".url", "\"" + url + "\"")
                .with(ProcessKind.WORLD, database + ".passwordFile", "\"" + primary.passwordFile() + "\"");
        }
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        IneffectiveFaultException.unless(logsIn(cluster), "no login before the fault");
        cluster.notifyPlayers();
        final LocalPostgres killed = primary;
        killed.kill();
        Await.delay(UNNOTICED_MS);
        final boolean wasAway = sumOf(cluster, "store_away") > 0 && sumOf(cluster, "accounts_away") > 0;
        standby.promote();
        final long promotedNs = System.nanoTime();
        if (!Await.within(NOTICE_MS, () -> logsIn(cluster)))
        {
            cluster.addViolation("nobody can log in after the promotion");
        }
        final long loginMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - promotedNs);
        if (loginMs > LOGIN_MS_MAX)
        {
            cluster.addMissedBound("logins failed for " + loginMs + " ms after the promotion");
        }
        awaitReturn(cluster);

        killed.follow(standby);
        primary = standby;
        standby = killed;
        IneffectiveFaultException.unless(wasAway, "the world nodes did not notice the failure");
        return "the standby was promoted, and a new account logged in " + loginMs + " ms later";
    }

    private static boolean logsIn(final FaultyCluster cluster)
    {
        try (ProbePlayer fresh = new ProbePlayer(cluster))
        {
            final boolean isIn = fresh.login() == RefusalCode.NONE;
            Await.delay(isIn ? 0 : ATTEMPT_PAUSE_MS);
            return isIn;
        }
    }

    @Override
    public void release()
    {
        CloseHelper.closeAll(primary, standby);
    }
}
