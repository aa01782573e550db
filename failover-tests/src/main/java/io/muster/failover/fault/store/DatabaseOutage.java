package io.muster.failover.fault.store;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.codecs.RefusalCode;
import io.muster.console.report.LedgerCheck;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;
import io.muster.world.sql.LocalPostgres;
import org.agrona.CloseHelper;

import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Kills the PostgreSQL server of the store or of the accounts. The other database is in SQLite, and stays. */
public final class DatabaseOutage implements StoreFault
{
    private static final String STORE = "store";
    private static final int OUTAGE_S = 20;

    private final String name;
    private final String description;
    private final String database;
    private final int awayS;

    private LocalPostgres server;

    /** @param database the prefix of its settings. */
    private DatabaseOutage(final String name, final String description, final String database, final int awayS)
    {
        this.name = name;
        this.description = description;
        this.database = database;
        this.awayS = awayS;
    }

    public static Fault ofStore()
    {
        return new DatabaseOutage("store-away", "the store is away for " + OUTAGE_S + " seconds", STORE, OUTAGE_S);
    }

    public static Fault restartOfStore()
    {
        return new DatabaseOutage("store-restart", "SIGKILL of the store's server, which recovers at once", STORE, 0);
    }

    public static Fault ofAccounts()
    {
        return new DatabaseOutage(
            "auth-store-away", "the database of accounts is away for " + OUTAGE_S + " seconds", "accounts", OUTAGE_S);
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public String description()
    {
        return description;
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

    /** Games need no database of accounts, so none of their requests may be refused. */
    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        players.hasAccounts = true;
        players.mayLackDatabases = database.equals(STORE);
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        server = new LocalPostgres();
        plan.storing()
            .with(ProcessKind.WORLD, database + ".url", "\"" + server.createDatabase(database) + "\"")
            .with(ProcessKind.WORLD, database + ".passwordFile", "\"" + server.passwordFile() + "\"");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final long spooled;
        try (ProbePlayer known = new ProbePlayer(cluster))
        {
            IneffectiveFaultException.unless(known.login() == RefusalCode.NONE, "no login before the fault");
            cluster.notifyPlayers();
            server.kill();
            checkOutage(cluster, known);
            Await.delay(TimeUnit.SECONDS.toMillis(awayS));
            spooled = LedgerCheck.spooledWrites(cluster.processes());
        }
        finally
        {
            server.start();
        }
        awaitReturn(cluster);
        IneffectiveFaultException.unless(spooled > 0 || awayS == 0 || !database.equals(STORE), "no write had to wait");
        return "PostgreSQL killed; " + spooled + " writes were in the spools at its restart";
    }

    /** Each database may take only its own functions with it. */
    private void checkOutage(final FaultyCluster cluster, final ProbePlayer known)
    {
        final boolean isStore = database.equals(STORE);
        expect(cluster, "a resume", RefusalCode.NONE, known.resume());
        expect(cluster, "a read", isStore ? RefusalCode.STORE_AWAY : RefusalCode.NONE, known.read());
        try (ProbePlayer fresh = new ProbePlayer(cluster))
        {
            expect(cluster, "a new login", isStore ? RefusalCode.NONE : RefusalCode.ACCOUNTS_AWAY, fresh.login());
        }
    }

    private static void expect(
        final FaultyCluster cluster, final String request, final RefusalCode expected, final RefusalCode actual)
    {
        if (actual != expected)
        {
            cluster.addViolation(request + " during the outage got " + (actual == null ? "no reply" : actual) +
                " instead of " + expected);
        }
    }

    @Override
    public void release()
    {
        CloseHelper.close(server);
    }
}
