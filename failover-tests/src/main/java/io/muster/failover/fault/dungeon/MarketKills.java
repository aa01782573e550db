package io.muster.failover.fault.dungeon;

import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.fault.service.TwoShards;
import io.muster.failover.fault.store.StoreFault;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.server.release.Release;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Kills nodes and PostgreSQL while {@link AuctionBots} use the dungeon's auction house across two shards. */
public final class MarketKills implements StoreFault
{
    private final boolean isSqlite;
    private DungeonProject project;
    private TwoShards store;
    private Release release;
    private Release dearer;
    private int runePrice;

    public MarketKills(final boolean isSqlite)
    {
        this.isSqlite = isSqlite;
    }

    @Override
    public String name()
    {
        return isSqlite ? "market-kills-sqlite" : "market-kills";
    }

    @Override
    public String description()
    {
        return isSqlite ? "as market-kills, but both world nodes share files of SQLite" :
            "SIGKILL of game nodes, world nodes, the leader and PostgreSQL while bots use an auction house";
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
        return Stream.of(StoreFault.super.expectedLogLines(), LoseGameNode.killed().expectedLogLines(),
            List.of(Cheaters.LOG_LINES)).flatMap(List::stream).toList();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        project = new DungeonProject(0);
        runePrice = project.welcomeWith(AuctionBots.START_GOLD);
        project.addVault();
        release = project.build(1);
        project.raisePrice();
        dearer = project.build(2);
        SampleCopies.addTo(plan);
        store = new TwoShards(plan.matching(), isSqlite);
    }

    @Override
    public void setUp(final FaultyCluster cluster)
    {
        store.addSecond(cluster);
        DungeonProject.deploy(cluster, release);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<String> endpoints = cluster.processes().playerEndpoints();
        try (AuctionBots bots = new AuctionBots(endpoints, runePrice); Cheaters cheaters = new Cheaters(endpoints))
        {
            final List<LocalNode> worlds = cluster.processes().nodes(ProcessKind.WORLD);
            final List<Runnable> faults = new ArrayList<>();
            faults.add(() -> LoseGameNode.killed().inject(cluster));
            faults.add(() -> TwoShards.killAndRestart(cluster, cluster.awaitLeader()));
            for (int round = 0; round < 2; round++)
            {
                worlds.forEach((node) -> faults.add(() -> TwoShards.killAndRestart(cluster, node)));
                faults.add(() -> store.restart(cluster));
            }
            for (final Runnable fault : faults)
            {
                cluster.awaitAllHealthy();
                bots.awaitRound();
                fault.run();
                awaitReturn(cluster);
            }
            DungeonProject.deploy(cluster, dearer);
            bots.awaitRound();
            return bots.check(cluster::addViolation) + "; " + cheaters.check(cluster::addViolation);
        }
    }

    @Override
    public void release()
    {
        CloseHelper.closeAll(store, project);
    }
}
