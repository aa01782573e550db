package io.muster.failover.simulation.node;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.match.MatchAgent;
import io.muster.match.link.MatchBackend;
import io.muster.match.queue.MatchSettings;
import io.muster.match.queue.QueueHost;
import io.muster.match.rating.RatingBook;
import io.muster.match.rating.RatingStore;
import io.muster.node.capture.Capture;
import io.muster.node.link.NodeRegistration;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;

/** A match node: the real {@link MatchAgent} on the simulated network. Some of its packets are lost or duplicated. */
public final class SimulatedMatchNode extends SimulatedNode
{
    private final MatchSettings settings;
    private SimulatedPlayPort packets;
    private MatchAgent agent;
    private int faultsPerMille;

    public SimulatedMatchNode(final int nodeId, final SimulationContext context, final SeededRandom random,
        final MatchSettings settings)
    {
        super(nodeId, context, random, new NodeRegistration(settings.ticketsMax, "node:" + nodeId, "play:" + nodeId,
            new NodeRegistration.MatchPart()));
        this.settings = settings;
    }

    public MatchAgent agent()
    {
        return agent;
    }

    /** Sets the share of received packets that are lost. As many are duplicated. */
    public void packetFaults(final int perMille)
    {
        faultsPerMille = perMille;
    }

    @Override
    void startAgents()
    {
        final Counters counters = new Counters();
        packets = new SimulatedPlayPort(this);
        agent = new MatchAgent(schedule()::nowNs,
            (listener) -> new SimulatedMatchBackend(new SimulatedMasterPort(this, listener), packets),
            (backend) -> new QueueHost(nodeId(), settings, backend, new RatingBook(RatingStore.NONE,
            settings.teamRating), Capture.DISABLED.createRing(), counters), counters, SimulatedMatchNode::fail);
    }

    private static void fail(final String sentence)
    {
        throw new IllegalStateException(sentence);
    }

    @Override
    int runAgents(final long nowNs)
    {
        return agent.doWork();
    }

    @Override
    void closeAgents()
    {
        agent.onClose();
    }

    @Override
    void onKilled()
    {
        packets.close();
    }

    @Override
    protected void onAnswer(final int memberId, final DirectBuffer answer, final int length)
    {
        fail("a match node sends no queries");
    }

    @Override
    public void onPacket(final int fromNodeId, final DirectBuffer packet)
    {
        for (int copies = random().perMille(faultsPerMille) ? 0 : random().perMille(faultsPerMille) ? 2 : 1; copies > 0;
            copies--)
        {
            packets.onPacket(fromNodeId, packet);
        }
    }

    private record SimulatedMatchBackend(SimulatedMasterPort master, SimulatedPlayPort peers) implements MatchBackend
    {
        @Override
        public int poll(final long nowNs, final FragmentHandler handler)
        {
            return master.poll(nowNs) + peers.poll(handler, Integer.MAX_VALUE);
        }

        @Override
        public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
        {
            return master.send(buffer, offset, length);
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
        public void onSessionNodeGone(final int nodeId)
        {
            peers.onNodeGone(nodeId);
        }

        @Override
        public void close()
        {
            peers.close();
        }
    }
}
