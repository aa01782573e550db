package io.muster.failover.fault.edge;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.Interposer;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Delays every lookup of a name on all nodes, as a lost DNS packet does, and then kills the leader. The survivors must
 * elect a leader and commit again in the time that is allowed with addresses, and no other node may end.
 */
public final class SlowLookups implements Fault
{
    private static final long LOOKUP_MS = 5_000;
    /** The target for the control gap of a lost leader. A failover that waits for a single lookup exceeds it. */
    private static final long FAILOVER_MS_MAX = 3_000;
    private static final long EFFECT_MS = 20_000;
    /** Aeron looks a name up again when its process has been silent for five seconds. */
    private static final long DOWN_MS = 12_000;

    @Override
    public String name()
    {
        return "edge-slow-dns";
    }

    @Override
    public String description()
    {
        return "each lookup of a master's name takes 5 s on all nodes; then the leader is killed";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES, FaultRequirement.HOST_NAMES, FaultRequirement.COMPILER);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes();
        final Interposer interposer = cluster.interposer();
        final Map<LocalNode, Long> before = nodes.stream()
            .collect(Collectors.toMap((node) -> node, interposer::alteredCalls));
        final ToLongFunction<LocalNode> delayed = (node) -> interposer.alteredCalls(node) - before.get(node);
        nodes.forEach((node) -> interposer.slowLookups(node, LOOKUP_MS));
        try
        {
            IneffectiveFaultException.unless(
                Await.within(EFFECT_MS, () -> nodes.stream().allMatch((node) -> delayed.applyAsLong(node) > 0)),
                "not every node has looked up a name");
            final String failover = killLeader(cluster);
            return nodes.stream().mapToLong(delayed).sum() + " lookups took " + LOOKUP_MS + " ms each; " + failover;
        }
        finally
        {
            nodes.forEach((node) -> interposer.slowLookups(node, 0));
        }
    }

    /** The killed leader restarts while lookups are still slow. */
    private static String killLeader(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final List<LocalNode> survivors = cluster.others(leader);
        cluster.kill(leader);
        try
        {
            final long startNs = System.nanoTime();
            final LocalNode next = cluster.awaitLeaderAmong(survivors);
            final long position = cluster.counter(next, NodeStatus.POSITION);
            if (!Await.within(EFFECT_MS, () -> cluster.counter(next, NodeStatus.POSITION) > position))
            {
                cluster.addViolation(next + " leads, and commits nothing");
            }
            final long failoverMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            final String sentence = next + " led and committed after " + failoverMs + " ms";
            if (failoverMs > FAILOVER_MS_MAX)
            {
                cluster.addMissedBound(sentence + ", but the limit is " + FAILOVER_MS_MAX + " ms");
            }
            Await.delay(DOWN_MS);
            cluster.processes().nodes().stream().filter((node) -> node != leader && !node.isAlive())
                .forEach((node) -> cluster.addViolation(node + " has ended"));
            return sentence;
        }
        finally
        {
            cluster.restart(leader);
        }
    }
}
