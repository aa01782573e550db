package io.muster.failover.fault.network;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;

import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** Blocks links for some seconds. Unblocking them may disturb the cluster once more. */
public final class NetworkPartition implements Fault
{
    private static final long LEADER_CUT_MS = 2_000;
    private static final long CUT_MS = 3_000;

    private final String name;
    private final String sentence;
    private final boolean isLeaderLost;
    private final BiConsumer<FaultyCluster, LocalNode> partition;

    private NetworkPartition(
        final String name,
        final String sentence,
        final boolean isLeaderLost,
        final BiConsumer<FaultyCluster, LocalNode> partition)
    {
        this.name = name;
        this.sentence = sentence;
        this.isLeaderLost = isLeaderLost;
        this.partition = partition;
    }

    /** Isolates the leader. */
    public static NetworkPartition leader()
    {
        return new NetworkPartition("leader-cut", "the leader isolated from every node", true, (cluster, leader) ->
            cluster.network().isolate(leader, cluster.processes().nodes()));
    }

    /** The leader still receives from the followers and the nodes, but cannot send to the followers. */
    public static NetworkPartition leaderWithoutOutgoing()
    {
        return new NetworkPartition("leader-unheard",
            "packets from the leader to the followers lost, in one direction", true,
            (cluster, leader) ->
                cluster.others(leader).forEach((other) -> cluster.network().disconnectOneWay(leader, other)));
    }

    /** The leader still sends heartbeats, but receives no acknowledgement. */
    public static NetworkPartition leaderWithoutIncoming()
    {
        return new NetworkPartition("leader-deaf", "packets from the followers to the leader lost, in one direction",
            true,
            (cluster, leader) ->
                cluster.others(leader).forEach((other) -> cluster.network().disconnectOneWay(other, leader)));
    }

    /** Isolates a follower; the other two masters remain a majority. */
    public static NetworkPartition follower()
    {
        return new NetworkPartition("follower-cut", "a follower isolated from every node", false, (cluster, leader) ->
            cluster.network().isolate(cluster.others(leader).get(0), cluster.processes().nodes()));
    }

    /** Isolates the masters from each other, so that there is no majority. */
    public static NetworkPartition masters()
    {
        return new NetworkPartition("masters-cut",
            "every master isolated from the other two, so that there is no majority", false,
            (cluster, leader) -> cluster.masters().forEach((master) ->
                cluster.network().isolate(master, cluster.masters())));
    }

    /** Blocks the links between the session nodes and the leader, which still leads. */
    public static NetworkPartition sessions()
    {
        return new NetworkPartition("sessions-cut", "both session nodes isolated from the leader, which still leads",
            false,
            (cluster, leader) -> cluster.network().isolate(leader, cluster.sessions()));
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public String description()
    {
        return sentence;
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final List<LocalNode> others = cluster.others(leader);
        cluster.notifyPlayers();
        final long dropped;
        try
        {
            partition.accept(cluster, leader);
            if (isLeaderLost)
            {
                cluster.awaitLeaderAmong(others);
                Await.delay(LEADER_CUT_MS);
            }
            else
            {
                Await.delay(CUT_MS);
            }
        }
        finally
        {
            cluster.notifyPlayers();
            dropped = cluster.network().heal();
        }
        IneffectiveFaultException.unless(dropped > 0, "no packet was dropped");
        return dropped + " packets dropped";
    }
}
