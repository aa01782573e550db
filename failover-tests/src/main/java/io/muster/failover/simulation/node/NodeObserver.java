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

    /** A node receives a packet of another node. */
    void onPacketReceived(int fromId, int toId, DirectBuffer packet, long sentNs);

    /** A worker reads an input or an acknowledgement from a lent socket. */
    void onLentRead(SeatRoute route, DirectBuffer buffer, int offset);

    /** A worker writes an output or a state to a lent socket. */
    void onLentWrite(SeatRoute route, long seatEventSeq, DirectBuffer frame, long nowNs);

    /** True if the master has assigned a standby to an instance of a game node. */
    boolean hasStandby(int nodeId, long instanceId);
}
