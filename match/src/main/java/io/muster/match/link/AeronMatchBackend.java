package io.muster.match.link;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.node.link.MasterLink;
import io.muster.node.play.PlayPeers;
import org.agrona.DirectBuffer;

/** The backend of a real match node. */
public record AeronMatchBackend(MasterLink link, PlayPeers peers) implements MatchBackend
{
    private static final int PACKETS_MAX = 1_024;

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        return link.poll(nowNs) + peers.poll(packets, PACKETS_MAX);
    }

    @Override
    public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        return link.send(buffer, offset, length);
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer buffer, final int length)
    {
        peers.offer(nodeId, buffer, 0, length);
    }

    @Override
    public void onSessionNodeUp(final int nodeId, final String playEndpoint)
    {
        peers.onNodeUp(nodeId, playEndpoint);
    }

    @Override
    public void onWorldNodeUp(final int nodeId, final String playEndpoint)
    {
        peers.onNodeUp(nodeId, playEndpoint, true);
    }

    @Override
    public void onSessionNodeGone(final int nodeId)
    {
        peers.onNodeDown(nodeId);
    }

    @Override
    public void close()
    {
        link.close();
        peers.close();
    }
}
