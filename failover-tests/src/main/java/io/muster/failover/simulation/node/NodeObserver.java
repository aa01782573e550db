package io.muster.failover.simulation.node;

import org.agrona.DirectBuffer;

/** Receives the events that nodes receive, and the results of queries about users. */
public interface NodeObserver
{
    /** The link of a node passes an event on to the node. */
    void onDelivered(int nodeId, long incarnation, DirectBuffer buffer, int offset);

    /**
     * A replica has sent the result of a query about a user.
     *
     * @param queryPosition minimum position in the query.
     */
    void onQueryResult(long userId, long queryPosition, DirectBuffer result);

    /** A game node sends a packet to another node. */
    void onPlayPacket(int nodeId, DirectBuffer buffer, int offset);
}
