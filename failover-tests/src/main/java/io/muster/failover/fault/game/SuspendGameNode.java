package io.muster.failover.fault.game;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Lets the lease of a game node expire while its games have no standbys. The games must resume on that node. */
public final class SuspendGameNode implements Fault
{
    private static final long PAUSED_MS = 6_500;

    private final boolean isPaused;
    private final long awayMs;

    private SuspendGameNode(final boolean isPaused, final long awayMs)
    {
        this.isPaused = isPaused;
        this.awayMs = awayMs;
    }

    public static SuspendGameNode paused()
    {
        return new SuspendGameNode(true, PAUSED_MS);
    }

    /** The packets of the games still flow. */
    public static SuspendGameNode cutFromMasters(final int seconds)
    {
        return new SuspendGameNode(false, TimeUnit.SECONDS.toMillis(seconds));
    }

    @Override
    public String name()
    {
        return isPaused ? "game-pause-alone" : "game-cut-" + TimeUnit.MILLISECONDS.toSeconds(awayMs) + "s";
    }

    @Override
    public String description()
    {
        return "a game node without standbys " + (isPaused ? "paused" : "isolated from the masters") + " for " +
            awayMs + " ms";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return isPaused ? Set.of() : Set.of(FaultRequirement.NAMESPACES);
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.GAME, "game.standbys", "false");
    }

    /** A node that was declared down would register again. */
    @Override
    public boolean mayStopNodes()
    {
        return false;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode node = cluster.processes().nodes(ProcessKind.GAME).stream()
            .max(Comparator.comparingLong((it) -> cluster.counter(it, "seats_taken"))).orElseThrow();
        final long instances = cluster.counter(node, "instances");
        IneffectiveFaultException.unless(instances > 0, node + " had no instances");

        if (isPaused)
        {
            final boolean isStopped = cluster.pause(node);
            Await.delay(awayMs);
            cluster.resume(node);
            IneffectiveFaultException.unless(isStopped, node + " was not suspended");
        }
        else
        {
            cluster.notifyPlayers();
            cluster.network().isolate(node, cluster.masters());
            Await.delay(awayMs);
            IneffectiveFaultException.unless(cluster.network().heal() > 0, "no packet was dropped");
        }
        cluster.processes().awaitHealthy(node);
        return node + " was away with " + instances + " instances";
    }
}
