package io.muster.failover.simulation.node;

import io.muster.game.host.MasterPort;
import io.muster.node.link.LinkProtocol;
import io.muster.node.link.LinkListener;
import org.agrona.DirectBuffer;

/** The connection of a {@link SimulatedGameNode} to the master: the real link over the simulated network. */
final class SimulatedMasterPort implements MasterPort
{
    private final SimulatedNode node;
    private final LinkProtocol link;

    SimulatedMasterPort(final SimulatedNode node, final LinkListener listener)
    {
        this.node = node;
        link = node.connect(listener);
    }

    @Override
    public int poll(final long nowNs)
    {
        return node.pollLink(nowNs);
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        return link.send(buffer, offset, length);
    }

    @Override
    public boolean isLate(final long nowNs)
    {
        return link.isMasterLate(nowNs);
    }

    @Override
    public LinkProtocol protocol()
    {
        return link;
    }

    long position()
    {
        return link.position();
    }

    @Override
    public void close()
    {
        // The simulated node deregisters.
    }
}
