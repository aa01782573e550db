package io.muster.match.link;

import io.aeron.logbuffer.FragmentHandler;
import org.agrona.DirectBuffer;

/** The processes around a match node: Aeron in a node, a simulated network in tests. */
public interface MatchBackend extends AutoCloseable
{
    /** Receives events for the link's listener, and packets of session nodes and world nodes. */
    int poll(long nowNs, FragmentHandler packets);

    /**
     * Sends a command.
     *
     * @return false if the link has no room or is not registered.
     */
    boolean sendCommand(DirectBuffer buffer, int offset, int length);

    /** Sends a packet, or drops it. */
    void sendPacket(int nodeId, DirectBuffer buffer, int length);

    void onSessionNodeUp(int nodeId, String playEndpoint);

    void onSessionNodeGone(int nodeId);

    /** Connects to a world node. Only a backend with a limit on the size of packets treats it differently. */
    default void onWorldNodeUp(final int nodeId, final String playEndpoint)
    {
        onSessionNodeUp(nodeId, playEndpoint);
    }

    default void onWorldNodeGone(final int nodeId)
    {
        onSessionNodeGone(nodeId);
    }

    @Override
    void close();
}
