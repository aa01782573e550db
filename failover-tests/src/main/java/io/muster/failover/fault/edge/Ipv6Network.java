package io.muster.failover.fault.edge;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.LocalNode;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Runs the cluster in a network without IPv4. A follower loses its disk and copies the data of the others, and then the
 * leader is killed: these use every kind of connection between masters.
 */
public final class Ipv6Network implements Fault
{
    @Override
    public String name()
    {
        return "edge-ipv6";
    }

    @Override
    public String description()
    {
        return "no IPv4 between nodes and players; a follower restarts with an empty disk, and the leader is killed";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES, FaultRequirement.IPV6);
    }

    /** Lines about the empty disk, and about the source of the copy. */
    @Override
    public List<String> expectedLogLines()
    {
        return List.of("muster: M013[79] .*");
    }

    @Override
    public boolean isCompared()
    {
        return true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode first = cluster.awaitLeader();
        final LocalNode follower = cluster.others(first).get(0);
        cluster.kill(follower);
        cluster.wipe(follower);
        cluster.restart(follower);
        cluster.awaitAllHealthy();

        final LocalNode leader = cluster.awaitLeader();
        cluster.kill(leader);
        final LocalNode next = cluster.awaitLeaderAmong(cluster.others(leader));
        cluster.restart(leader);
        final long packets = cluster.network().ipv6PacketsReceived(next);
        IneffectiveFaultException.unless(packets > 0, next + " received no packets over IPv6");
        return String.format(Locale.ROOT, "%s recovered from an empty disk, %s replaced %s as the leader; it has " +
            "received %,d packets over IPv6", follower, next, leader, packets);
    }
}
