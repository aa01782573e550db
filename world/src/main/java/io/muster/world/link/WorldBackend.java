package io.muster.world.link;

import io.aeron.logbuffer.FragmentHandler;
import org.agrona.DirectBuffer;

/** The processes around a world node: Aeron in a node, a simulated network in tests. */
public interface WorldBackend extends AutoCloseable
{
    /** Receives events for the link's listener, and packets of other nodes. */
    int poll(long nowNs, FragmentHandler packets);

    /**
     * Sends a command.
     *
     * @return false if the link has no room or is not registered.
     */
    boolean sendCommand(DirectBuffer buffer, int offset, int length);

    /** Sends a packet, or drops it. */
    void sendPacket(int nodeId, DirectBuffer buffer, int length);

    /** Returns the highest log position seen in events. */
    default long position()
    {
        return 0;
    }

    /**
     * Sends a query to the replicas. {@link #poll} later passes its result or its timeout to {@link ReplicaQueries}.
     *
     * @return false if there is no room, as in a test without replicas.
     */
    default boolean sendQuery(final DirectBuffer buffer, final int length, final long queryId, final long nowNs)
    {
        return false;
    }

    void onPeerUp(int nodeId, String playEndpoint);

    void onPeerGone(int nodeId);

    @Override
    void close();
}
