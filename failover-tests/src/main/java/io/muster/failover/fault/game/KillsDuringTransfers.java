package io.muster.failover.fault.game;

import io.muster.bots.realm.WanderResult;
import io.muster.bots.realm.Wanderers;
import io.muster.client.SessionNode;
import io.muster.console.area.RealmCommand;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.WaitNotice;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Kills game nodes, the leader, session nodes and world nodes in turn, while bots wander through the sample realm. */
public final class KillsDuringTransfers implements StoreFault
{
    private static final int BOTS = 100;
    private static final int TRANSFERS = 10_000;
    private static final long CALM_MS = 10_000;
    private static final List<ProcessKind> VICTIMS =
        List.of(ProcessKind.GAME, ProcessKind.MASTER, ProcessKind.GAME, ProcessKind.SESSION, ProcessKind.WORLD);

    private final StoreFault gameKill = LoseGameNode.killed();

    @Override
    public String name()
    {
        return "transfer-kills";
    }

    @Override
    public String description()
    {
        return "SIGKILL of nodes of all kinds in turn, during " + TRANSFERS + " transfers between areas";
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
    public void prepare(final ClusterPlan plan)
    {
        gameKill.prepare(plan);
    }

    @Override
    public List<String> expectedLogLines()
    {
        return gameKill.expectedLogLines();
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        RealmCommand.defineAreas(new DirectCluster(cluster.processes(), cluster::processes, WaitNotice.NONE));
        final List<SessionNode> nodes = cluster.processes().playerEndpoints().stream().map(SessionNode::of).toList();
        final AtomicBoolean isKilling = new AtomicBoolean(true);
        final AtomicInteger transfers = new AtomicInteger();
        final CompletableFuture<WanderResult> run = CompletableFuture.supplyAsync(() ->
            Wanderers.run(nodes, BOTS, (done) -> transfers.getAndSet(done) >= 0 && isKilling.get()));
        int kills = 0;
        try
        {
            while (!Await.within(CALM_MS, () -> run.isDone() || transfers.get() >= TRANSFERS))
            {
                kill(cluster, VICTIMS.get(kills % VICTIMS.size()), kills++);
                cluster.awaitAllHealthy();
            }
        }
        finally
        {
            isKilling.set(false);
        }

        final WanderResult result = run.join();
        result.violations().forEach(cluster::addViolation);
        return kills + " kills; " + result.sentence();
    }

    private void kill(final FaultyCluster cluster, final ProcessKind kind, final int turn)
    {
        final List<LocalNode> nodes = cluster.processes().nodes(kind);
        if (kind == ProcessKind.GAME)
        {
            gameKill.inject(cluster);
        }
        else
        {
            cluster.kill(kind == ProcessKind.MASTER ? cluster.awaitLeader() : nodes.get(turn % nodes.size()));
        }
    }
}
