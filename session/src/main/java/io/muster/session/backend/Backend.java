package io.muster.session.backend;

import io.muster.node.peer.LinkQuality;
import org.agrona.DirectBuffer;

/**
 * The interface to all processes behind a session node: the link to the master, queries to its replicas, and packets to
 * game nodes. Tests and simulations implement it. Used by the session agent's thread only.
 */
public interface Backend extends AutoCloseable
{
    /** Runs one duty cycle and calls the listener for each message received. Never blocks. */
    int poll(long nowNs, BackendListener listener);

    /** True if this incarnation of the node is registered. */
    boolean isRegistered();

    /** True while the node is not registered, or a command has waited for the master for a second or more. */
    default boolean isMasterLate(final long nowNs)
    {
        return !isRegistered();
    }

    /** Returns the round trip of this machine to the masters, as {@link LinkQuality#roundTripMs} does. */
    default int masterRoundTripMs()
    {
        return LinkQuality.roundTripMs();
    }

    /** Returns the highest log position seen in events. */
    long position();

    /** Sends a command to the master, header first. Returns false if the window is full; retry then. */
    boolean sendCommand(DirectBuffer buffer, int offset, int length);

    /** Returns the maximum number of pending queries. */
    int queriesMax();

    /**
     * Sends a query to any replica. The listener receives its result or a timeout. Returns false if too many are
     * pending.
     */
    boolean sendQuery(DirectBuffer buffer, int offset, int length, long queryId, long nowNs);

    /** Sends a packet to a game node. Returns false if the packet was dropped. */
    boolean sendPacket(int nodeId, DirectBuffer buffer, int offset, int length);

    /** A game node or a match node is up, or its endpoint has changed. */
    void onPeerUp(int nodeId, String playEndpoint);

    /** A world node is up, or its endpoint has changed. Its packets may be longer than those of other peers. */
    default void onWorldNodeUp(final int nodeId, final String playEndpoint)
    {
        onPeerUp(nodeId, playEndpoint);
    }

    /** A game node, a match node or a world node is down. */
    void onPeerDown(int nodeId);

    /** Deregisters the node, and closes. */
    @Override
    void close();
}
