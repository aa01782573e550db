package io.muster.failover.fault.version;

import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.process.RollNodes;
import io.muster.failover.fault.service.MarketRelease;
import io.muster.failover.fault.service.TradingBots;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.operations.cluster.BegunOperation;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.progress.WaitNotice;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Releases five versions and rolls two back, while a game node and the leader are killed and all nodes are rolled. */
public final class DeployUnderPlay implements StoreFault
{
    /** The second and the fourth state add a field. The third and the fifth rename one. */
    private static final List<String> STATES =
        List.of("int a;", "int a; int b;", "int c; int b;", "int a; int b; int d;", "int c; int e;");
    private static final List<MarketRelease> SERVICES = List.of(MarketRelease.FIRST, MarketRelease.FIRST,
        MarketRelease.RENAMED, MarketRelease.UPGRADED, MarketRelease.UPGRADED);
    /** The time in which the bots use a version before the next change. */
    private static final long TRADING_MS = 2_000;

    private final List<DrillVersion> versions = new ArrayList<>();
    /** The name of the version that each seated player has got. */
    private final Map<TypedPlayers.Visit, String> seated = new LinkedHashMap<>();
    private Path folder;
    private DrillVersion careless;
    private FaultyCluster faulty;
    private Cluster cluster;
    private TypedPlayers players;
    private int refused;

    @Override
    public String name()
    {
        return "deploy";
    }

    @Override
    public String description()
    {
        return "five deployments and two rollbacks, with a killed game node, a killed leader and a roll";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return LoseGameNode.killed().expectedLogLines();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        try
        {
            folder = Files.createTempDirectory("muster-versions-");
            for (final String fields : STATES)
            {
                versions.add(DrillVersion.build(folder.resolve("v" + versions.size()), fields,
                    SERVICES.get(versions.size()).source()));
            }
            careless = DrillVersion.build(folder.resolve("bad"), STATES.get(1), MarketRelease.CARELESS.source());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        plan.storing();
    }

    @Override
    public void release()
    {
        FileTrees.delete(folder);
    }

    @Override
    public String inject(final FaultyCluster faultyCluster)
    {
        faulty = faultyCluster;
        cluster = new DirectCluster(faulty.processes(), faulty::processes, WaitNotice.NONE);
        try (TypedPlayers typed = new TypedPlayers(faulty.processes().playerEndpoints()))
        {
            players = typed;
            deploy(0, () -> {});
            try (TradingBots bots = new TradingBots(faulty.processes().playerEndpoints(), 0))
            {
                changeVersions();
                seated.forEach(this::requireVersion);
                return seated.size() + " typed rooms kept their versions, and " + refused +
                    " outdated clients got no seat; " + bots.check(faulty::addViolation);
            }
        }
    }

    private void changeVersions()
    {
        deploy(1, () -> {});
        MarketRelease.requireRefusal(
            faulty, () -> DrillVersion.deploy(careless.release(), cluster),
            "document book", "timer Due", "method market.act");
        LoseGameNode.killed().inject(faulty);
        faulty.awaitAllHealthy();
        deploy(2, () -> faulty.kill(faulty.awaitLeader()));
        faulty.awaitAllHealthy();
        rollBackTo(1);
        deploy(3, () -> {});
        RollNodes.uninterrupted().inject(faulty);
        deploy(4, () -> {});
        rollBackTo(3);
        MarketRelease.requireRefusal(faulty, () -> rollBackTo(1), "document book");
    }

    /** @param fault happens between the beginning of the operation and its steps. */
    private void deploy(final int number, final Runnable fault)
    {
        final BegunOperation begun = versions.get(number).release().begin(cluster, "drill", Cluster.arguments());
        fault.run();
        begun.finish((progress) -> {}).requireDone();
        visit(versions.get(number));
    }

    private void rollBackTo(final int number)
    {
        cluster.run(Cluster.change("rollback", "", "drill"));
        visit(versions.get(number));
    }

    /** A client of each version asks for a room. Exactly those that can read the current version must get one. */
    private void visit(final DrillVersion current)
    {
        Await.delay(TRADING_MS);
        for (final DrillVersion client : versions)
        {
            final TypedPlayers.Visit visit = players.visit(client.shape());
            final RefusalCode expected =
                client.shape().mismatch(current.shape()) == null ? null : RefusalCode.CLIENT_OUTDATED;
            if (visit.refusal != expected)
            {
                faulty.addViolation("a client of version " + versions.indexOf(client) + " got " +
                    (visit.refusal == null ? "a seat" : visit.refusal) + " in version " + versions.indexOf(current));
            }
            refused += visit.refusal == null ? 0 : 1;
            if (visit.refusal == null)
            {
                seated.put(visit, current.release().name());
            }
        }
    }

    private void requireVersion(final TypedPlayers.Visit visit, final String version)
    {
        if (visit.hasLostSeat || !Await.within(NOTICE_MS, () ->
            cluster.rows("instances", "id=" + visit.instanceId, null, 1).stream()
            .anyMatch((row) -> row.path("version").asText().equals(version))))
        {
            faulty.addViolation("instance " + visit.instanceId + " does not run " + version + " any more");
        }
    }
}
