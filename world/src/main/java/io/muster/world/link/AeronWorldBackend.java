package io.muster.world.link;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.node.link.MasterLink;
import io.muster.node.link.QueryClient;
import io.muster.node.play.PlayPeers;
import org.agrona.DirectBuffer;

/** The backend of a real world node. */
public record AeronWorldBackend(MasterLink link, PlayPeers peers, QueryClient queries) implements WorldBackend
{
    private static final int PACKETS_MAX = 1_024;

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        return link.poll(nowNs) + peers.poll(packets, PACKETS_MAX) + queries.poll(nowNs);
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
    public long position()
    {
        return link.position();
    }

    @Override
    public boolean sendQuery(final DirectBuffer buffer, final int length, final long queryId, final long nowNs)
    {
        return queries.send(buffer, 0, length, queryId, nowNs);
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
        peers.onNodeUp(nodeId, playEndpoint, true);
    }

    @Override
    public void onPeerGone(final int nodeId)
    {
        peers.onNodeDown(nodeId);
    }

    @Override
    public void close()
    {
        link.close();
        peers.close();
        queries.close();
    }
}
