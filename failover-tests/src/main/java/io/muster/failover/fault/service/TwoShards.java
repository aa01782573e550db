package io.muster.failover.fault.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.cluster.world.Requester;
import io.muster.operations.cluster.world.ShardAddition;
import io.muster.operations.cluster.world.WorldCalls;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.OperationClient;
import io.muster.world.sql.LocalPostgres;
import org.agrona.CloseHelper;

import java.util.UUID;

/** A store of two shards on one PostgreSQL or in two SQLite files, and the kills of the drills that use it. */
public final class TwoShards implements AutoCloseable
{
    public static final long PAUSE_MS = 3_000;

    /** Null for SQLite. */
    private final LocalPostgres server;

    /** Gives a plan the first shard. */
    public TwoShards(final ClusterPlan plan, final boolean isSqlite)
    {
        server = isSqlite ? null : new LocalPostgres();
        plan.storing();
        if (server != null)
        {
            plan.with(ProcessKind.WORLD, "store.url", "\"" + server.createDatabase("store") + "\"")
                .with(ProcessKind.WORLD, "store.passwordFile", "\"" + server.passwordFile() + "\"");
        }
    }

    public void addSecond(final FaultyCluster cluster)
    {
        final ObjectNode shard = JsonNodeFactory.instance.objectNode()
            .put("url", server == null ? "sqlite:second.db" : "" + server.createDatabase("second"));
        final ShardAddition addition = new WorldCalls(cluster::processes, new OperationClient(cluster.processes()))
            .shardAddition(shard, new Requester("drill", "via=cli", UUID.randomUUID().toString()));
        addition.begin();
        IneffectiveFaultException.unless(addition.run((line) -> {}).state().equals("done"), "no shard was added");
    }

    /** Kills PostgreSQL, and starts it again. SQLite dies with the world nodes. */
    public void restart(final FaultyCluster cluster)
    {
        if (server != null)
        {
            cluster.notifyPlayers();
            server.kill();
            server.start();
        }
    }

    public static void killAndRestart(final FaultyCluster cluster, final LocalNode node)
    {
        cluster.awaitAllHealthy();
        cluster.kill(node);
        Await.delay(PAUSE_MS);
        cluster.restart(node);
    }

    @Override
    public void close()
    {
        CloseHelper.close(server);
    }
}
