package io.muster.failover.fault.datagram;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.SystemTool;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;

import java.util.Set;
import java.util.stream.Collectors;

/** A firewall drops all UDP between the players and the session nodes in the middle of their games. */
public final class BlockedDatagrams implements Fault
{
    private static final long BLOCK_MS = 4_000;
    /** Probes are at most five seconds apart. */
    private static final long RETURN_MAX_MS = 20_000;
    private static final String TABLE = "datagrams";

    @Override
    public String name()
    {
        return "datagrams-blocked";
    }

    @Override
    public String description()
    {
        return "UDP between players and session nodes is blocked during play";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES);
    }

    @Override
    public boolean mayStopNodes()
    {
        return false;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.SESSION, "session.datagrams", "true");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        IneffectiveFaultException.unless(
            Await.within(RETURN_MAX_MS, () -> sum(cluster, "udp_players") > 0), "nobody played over UDP");
        final long connections = sum(cluster, "connections_accepted_total");
        final long before = sum(cluster, "datagram_fallbacks_total");
        final String ports = cluster.sessions().stream().map((node) -> String.valueOf(node.spec().webSocketPort()))
            .distinct().collect(Collectors.joining(", "));
        SystemTool.runWithInput(String.join("\n", "table inet " + TABLE + " {",
            "chain in {", "type filter hook input priority 0;", "udp sport { " + ports + " } drop", "}",
            "chain out {", "type filter hook output priority 0;", "udp dport { " + ports + " } drop", "}", "}", ""),
            "nft", "-f", "-");
        cluster.notifyPlayers();
        Await.delay(BLOCK_MS);
        SystemTool.run("nft", "delete", "table", "inet", TABLE);
        final long fallbacks = sum(cluster, "datagram_fallbacks_total") - before;
        IneffectiveFaultException.unless(fallbacks > 0, "no player fell back to its connection");

        final long received = sum(cluster, "datagrams_received_total");
        if (!Await.within(RETURN_MAX_MS,
            () -> sum(cluster, "udp_players") > 0 && sum(cluster, "datagrams_received_total") > received))
        {
            cluster.addViolation("no player returned to UDP");
        }
        return "play fell back to the connections " + fallbacks + " times, with " +
            (sum(cluster, "connections_accepted_total") - connections) + " new connections";
    }

    static long sum(final FaultyCluster cluster, final String counter)
    {
        return cluster.sessions().stream().mapToLong((node) -> cluster.counter(node, counter)).sum();
    }
}
