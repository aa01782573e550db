package io.muster.failover.fault.store;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.cluster.world.Requester;
import io.muster.operations.cluster.world.ShardAddition;
import io.muster.operations.cluster.world.WorldCalls;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Adds a shard. While its slots move, the world node that moves them is killed and the executor falls silent. A second
 * executor continues the operation.
 */
public final class AddShard implements StoreFault
{
    private static final long PAUSE_MS = 60_000;
    private static final int SHARDS_MAX = 4;
    private static final int STEPS_BEFORE_KILL = 2;

    @Override
    public String name()
    {
        return "shard-add";
    }

    @Override
    public String description()
    {
        return "a shard is added, and its executor and a world node die while slots move";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public int injectionsMax()
    {
        return SHARDS_MAX - 1;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.storing();
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final OperationClient operations = new OperationClient(cluster.processes());
        final WorldCalls calls = new WorldCalls(cluster::processes, operations);
        final long id = calls.shardAddition(JsonNodeFactory.instance.objectNode(), requester()).begin().id();
        final LocalNode mover = cluster.processes().nodes(ProcessKind.WORLD).get(0);
        final int steps = killWhileMoving(cluster, mover);
        IneffectiveFaultException.unless(
            Await.within(PAUSE_MS, () -> operations.find(id).state().equals("paused")), "the operation did not pause");

        final ShardAddition second =
            calls.shardAddition(JsonNodeFactory.instance.objectNode().put("resume", id), requester());
        second.begin();
        final Operation ended = second.run((line) -> {});
        if (!ended.state().equals("done"))
        {
            cluster.addViolation(ended + " is " + ended.state());
        }
        cluster.restart(mover);
        return ended.number("done") + " slots moved; " + mover + " was killed after " + steps + " steps";
    }

    /** Takes the steps of an executor that never reports, and kills the node during a step. */
    private static int killWhileMoving(final FaultyCluster cluster, final LocalNode mover)
    {
        final LocalCluster processes = cluster.processes();
        final byte[] url = processes.command(mover, "/store/plan-shard").orElse("").getBytes(StandardCharsets.UTF_8);
        IneffectiveFaultException.unless(
            processes.command(mover, "/store/add-shard", url).isPresent(), mover + " did not add the shard");
        final AtomicInteger steps = new AtomicInteger();
        final CompletableFuture<Void> moves = CompletableFuture.runAsync(() ->
        {
            while (mover.isAlive() && processes.command(mover, "/store/move-slots").isPresent())
            {
                steps.incrementAndGet();
            }
        });
        Await.within(NOTICE_MS, () -> steps.get() >= STEPS_BEFORE_KILL || moves.isDone());
        cluster.kill(mover);
        moves.join();
        IneffectiveFaultException.unless(steps.get() >= STEPS_BEFORE_KILL, mover + " moved no slots");
        return steps.get();
    }

    private static Requester requester()
    {
        return new Requester("drill", "via=cli", UUID.randomUUID().toString());
    }
}
