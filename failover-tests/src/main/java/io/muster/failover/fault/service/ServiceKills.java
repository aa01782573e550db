package io.muster.failover.fault.service;

import io.muster.benchmarks.calls.ServiceJar;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.WaitNotice;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Kills a game node, a world node, the leader and PostgreSQL while {@link TradingBots} trade across two shards. Between
 * the kills, releases change the documents, timers and methods of the service.
 */
public final class ServiceKills implements StoreFault
{
    private final boolean isSqlite;
    private final Map<MarketRelease, Path> jars = new EnumMap<>(MarketRelease.class);
    private TwoShards store;
    private Path folder;

    public ServiceKills(final boolean isSqlite)
    {
        this.isSqlite = isSqlite;
    }

    @Override
    public String name()
    {
        return isSqlite ? "service-kills-sqlite" : "service-kills";
    }

    @Override
    public String description()
    {
        return isSqlite ? "as service-kills, but both world nodes share files of SQLite" :
            "SIGKILL of a game node, a world node, the leader and PostgreSQL under calls, trades and releases";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return isSqlite ? Set.of() : Set.of(FaultRequirement.POSTGRESQL);
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return !isSqlite;
    }

    @Override
    public boolean mayStopNodes()
    {
        return true;
    }

    @Override
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return Stream.of(StoreFault.super.expectedLogLines(), LoseGameNode.killed().expectedLogLines())
            .flatMap(List::stream).toList();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        try
        {
            folder = Files.createTempDirectory("muster-services-");
            for (final MarketRelease it : MarketRelease.values())
            {
                jars.put(it, ServiceJar.write(
                    Files.createDirectory(folder.resolve(it.name())), it.source()));
            }
            plan.games(jars.get(MarketRelease.FIRST) + "," + SampleCopies.writeTo(folder));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        store = new TwoShards(plan, isSqlite);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        store.addSecond(cluster);
        final Cluster direct = new DirectCluster(cluster.processes(), cluster::processes, WaitNotice.NONE);
        final Runnable rollback = () -> direct.run(Cluster.change("rollback", "", "drill"));
        try (TradingBots bots = new TradingBots(cluster.processes().playerEndpoints(), 0))
        {
            Await.delay(TwoShards.PAUSE_MS);
            MarketRelease.requireRefusal(cluster, () -> deploy(direct, MarketRelease.CARELESS),
                "document book", "timer Due", "method market.act");
            deploy(direct, MarketRelease.RENAMED);
            LoseGameNode.killed().inject(cluster);
            cluster.processes().nodes(ProcessKind.WORLD).forEach((node) -> TwoShards.killAndRestart(cluster, node));
            rollback.run();
            TwoShards.killAndRestart(cluster, cluster.awaitLeader());
            cluster.awaitAllHealthy();
            deploy(direct, MarketRelease.UPGRADED);
            store.restart(cluster);
            awaitReturn(cluster);
            Await.delay(TwoShards.PAUSE_MS);
            MarketRelease.requireRefusal(cluster, rollback, "document book");
            return bots.check(cluster::addViolation);
        }
    }

    private void deploy(final Cluster cluster, final MarketRelease release)
    {
        cluster.run(Cluster.change("deploy", cluster.upload(jars.get(release)), "drill"));
    }

    @Override
    public void release()
    {
        CloseHelper.close(store);
        Optional.ofNullable(folder).ifPresent(FileTrees::delete);
    }
}
