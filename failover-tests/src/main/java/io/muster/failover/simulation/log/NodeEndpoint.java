package io.muster.failover.simulation.log;

import io.muster.failover.simulation.runtime.SimulatedProcess;
import org.agrona.DirectBuffer;

/** The interface of a node for the members of the cluster. */
public abstract class NodeEndpoint extends SimulatedProcess
{
    /** First address of nodes; the address of a replica is its member id. */
    public static final int FIRST_ADDRESS = 100;

    private final int nodeId;

    protected NodeEndpoint(final int nodeId)
    {
        super(FIRST_ADDRESS + nodeId);
        this.nodeId = nodeId;
    }

    public final int nodeId()
    {
        return nodeId;
    }

    /** Handles a datagram of the event stream. */
    protected abstract void onEvents(DirectBuffer batch, int length);

    /** Handles a message of the cluster's egress. */
    protected abstract void onEgress(DirectBuffer message, int length);

    /** Handles the news of a leader. */
    protected abstract void onLeader(int memberId);

    /** Handles the result of a query. */
    protected abstract void onAnswer(int memberId, DirectBuffer result, int length);

    /** Handles a packet of another node, which does not pass through the log. */
    public abstract void onPacket(int fromNodeId, DirectBuffer packet);
}
