package io.muster.failover.fault.soak;

import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.game.MoveInstances;
import io.muster.failover.fault.process.BackupUnderLoad;
import io.muster.failover.fault.process.ChangeLeader;
import io.muster.failover.fault.process.DrainNode;
import io.muster.failover.fault.process.KillMasters;
import io.muster.failover.fault.process.KillNode;
import io.muster.failover.fault.process.PauseLeader;
import io.muster.failover.fault.process.PauseNode;
import io.muster.failover.fault.soak.Disturbance.Part;
import io.muster.failover.fault.version.DrillVersion;
import io.muster.node.Await;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.WaitNotice;
import io.muster.server.release.Release;
import io.muster.world.sql.LocalPostgres;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The faults and operations from which a soak draws. */
final class Disturbances
{
    private static final long DOWN_MS = 2_000;
    private static final long AWAY_MS = 8_000;

    private Disturbances()
    {
    }

    /**
     * @param database null for SQLite.
     * @param moved    the game whose instances change their node.
     */
    static List<Disturbance> of(
        final int servers, final LocalPostgres database, final List<Release> versions, final String moved)
    {
        final List<Disturbance> all = new ArrayList<>(servers == 0 ? ofNodes() : ofServers());
        final AtomicInteger deployments = new AtomicInteger();
        all.add(new Disturbance(Part.VERSIONS, "deploy", (cluster) ->
            DrillVersion.deploy(versions.get(deployments.incrementAndGet() % versions.size()), direct(cluster))));
        all.add(Disturbance.of(Part.BACKUPS, new BackupUnderLoad()));
        if (servers != 1)
        {
            all.add(Disturbance.of(Part.MASTERS, ChangeLeader.promotion()));
            all.add(Disturbance.of(Part.MASTERS, ChangeLeader.demotion()));
            all.add(Disturbance.of(Part.SESSION_NODES, new DrainNode(ProcessKind.SESSION)));
            // A moved game has no standby for a second, so its server must not be killed then.
            all.add(Disturbance.of(servers == 0 ? Part.GAME_NODES : Part.SERVERS, new MoveInstances(moved)));
        }
        if (database != null)
        {
            all.add(ofDatabase("store-restart", database, 0));
            all.add(ofDatabase("store-away", database, AWAY_MS));
        }
        return all;
    }

    private static List<Disturbance> ofNodes()
    {
        return Stream.concat(
            Stream.of(KillMasters.leader(), KillMasters.follower(), KillMasters.majority(), KillMasters.all(),
                new PauseLeader()).map((fault) -> Disturbance.of(Part.MASTERS, fault)),
            Stream.of(
                Disturbance.of(Part.SESSION_NODES, new KillNode(ProcessKind.SESSION)),
                Disturbance.of(Part.SESSION_NODES, new PauseNode(ProcessKind.SESSION)),
                Disturbance.of(Part.GAME_NODES, LoseGameNode.killed()),
                Disturbance.of(Part.GAME_NODES, new PauseNode(ProcessKind.GAME)),
                Disturbance.of(Part.MATCH_NODES, new KillNode(ProcessKind.MATCH)),
                Disturbance.of(Part.MATCH_NODES, new PauseNode(ProcessKind.MATCH)),
                Disturbance.of(Part.WORLD_NODES, new KillNode(ProcessKind.WORLD)),
                Disturbance.of(Part.WORLD_NODES, new PauseNode(ProcessKind.WORLD)))).toList();
    }

    /** A signal to the master of a server reaches all its nodes. */
    private static List<Disturbance> ofServers()
    {
        return List.of(ofServer("serve-kill", FaultyCluster::kill), ofServer("serve-restart", FaultyCluster::stop),
            new Disturbance(Part.SERVERS, "serve-pause", new PauseNode(ProcessKind.MASTER)::inject));
    }

    private static Disturbance ofServer(final String name, final BiConsumer<FaultyCluster, LocalNode> end)
    {
        final AtomicInteger turns = new AtomicInteger();
        return new Disturbance(Part.SERVERS, name, (cluster) ->
        {
            final LocalNode master = cluster.masters().get(turns.getAndIncrement() % cluster.masters().size());
            end.accept(cluster, master);
            Await.delay(DOWN_MS);
            cluster.restart(master);
            return "the server of " + master + " started again";
        });
    }

    private static Disturbance ofDatabase(final String name, final LocalPostgres database, final long awayMs)
    {
        return new Disturbance(Part.DATABASE, name, (cluster) ->
        {
            cluster.notifyPlayers();
            database.kill();
            Await.delay(awayMs);
            database.start();
            return "PostgreSQL killed";
        });
    }

    static Cluster direct(final FaultyCluster cluster)
    {
        return new DirectCluster(cluster.processes(), cluster::processes, WaitNotice.NONE);
    }
}
