package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.match.rating.Rating;
import io.muster.node.Await;
import io.muster.operations.cluster.MatchNodes;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.function.Function;

/** A fault while players get their seats by tickets. */
public final class MatchFault implements Fault
{
    private static final String QUEUE = "connect-four";
    private static final long LOST_MS = 8_000;
    private static final long MERGE_MS = 60_000;

    private final String name;
    private final String description;
    private final Function<FaultyCluster, String> injection;

    private MatchFault(final String name, final String description, final Function<FaultyCluster, String> injection)
    {
        this.name = name;
        this.description = description;
        this.injection = injection;
    }

    public static Fault kill()
    {
        return new MatchFault("match-node-kill", "SIGKILL of the match node that owns a queue", (cluster) ->
        {
            final LocalNode node = owner(cluster);
            cluster.kill(node);
            Await.delay(LOST_MS);
            cluster.restart(node);
            return node + " killed";
        });
    }

    public static Fault pause()
    {
        return new MatchFault("match-node-pause", "SIGSTOP of that node for longer than its lease", (cluster) ->
        {
            final LocalNode node = owner(cluster);
            final boolean isStopped = cluster.pause(node);
            Await.delay(LOST_MS);
            cluster.resume(node);
            IneffectiveFaultException.unless(isStopped, node + " was not suspended");
            return node + " suspended and resumed";
        });
    }

    public static Fault split()
    {
        return new MatchFault("split-under-load", "a range is split, and merged again", (cluster) ->
        {
            final MatchNodes nodes = new MatchNodes(cluster.processes());
            cluster.notifyPlayers();
            nodes.split(QUEUE, Rating.NEW_PLAYER.mean());
            IneffectiveFaultException.unless(nodes.queue(QUEUE).get("ranges").size() == 2, "the range was not split");
            Await.delay(LOST_MS);
            IneffectiveFaultException.unless(Await.within(MERGE_MS, () -> nodes.queue(QUEUE).get("ranges").size() == 1),
                "the ranges were not merged");
            return QUEUE + " split and merged";
        });
    }

    public static Fault replace()
    {
        return new MatchFault("replace-under-load", "one match node takes the ranges of the other", (cluster) ->
        {
            final LocalNode node = owner(cluster);
            final LocalNode other = cluster.processes().node(ProcessKind.MATCH, 3 - node.spec().number());
            cluster.notifyPlayers();
            new MatchNodes(cluster.processes()).replace(node, other);
            IneffectiveFaultException.unless(owner(cluster) == other, "the ranges did not move");
            return node + " replaced by " + other;
        });
    }

    public static Fault killLeader()
    {
        return new MatchFault("leader-kill-while-placing", "SIGKILL of the leader while matches are made",
            KillMasters.leader()::inject);
    }

    public static Fault killSession()
    {
        return new MatchFault("session-kill-with-tickets", "SIGKILL of a session node while its players queue",
            new KillNode(ProcessKind.SESSION)::inject);
    }

    private static LocalNode owner(final FaultyCluster cluster)
    {
        final int nodeId = new MatchNodes(cluster.processes()).queue(QUEUE).at("/ranges/0/nodeId").asInt();
        return cluster.processes().nodes(ProcessKind.MATCH).stream().filter((node) -> node.spec().nodeId() == nodeId)
            .findFirst().orElseThrow();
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
    public void prepare(final ClusterPlan plan)
    {
        plan.matching().with(ProcessKind.MATCH, "match.mergeAfter", "8s");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        return injection.apply(cluster);
    }
}
