package io.muster.failover.simulation.node;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.world.SlotTable;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.node.link.NodeRegistration;
import io.muster.node.status.Counters;
import io.muster.world.DatabaseIds;
import io.muster.world.WorldAgent;
import io.muster.world.WorldFeatures;
import io.muster.world.link.Outbox;
import io.muster.world.link.WorldBackend;
import org.agrona.DirectBuffer;

import java.util.function.Function;

/** A world node: the real {@link WorldAgent} on the simulated network. Some of its packets are lost or duplicated. */
public final class SimulatedWorldNode extends SimulatedNode
{
    private static final DatabaseIds DATABASES = new DatabaseIds(1, 2, 0, 0);
    private static final int CAPACITY = SlotTable.SLOTS;

    private final Function<Outbox, WorldFeatures> featuresOf;
    private SimulatedPlayPort packets;
    private SimulatedQueryPort queries;
    private WorldAgent agent;
    private int faultsPerMille;

    /** @param featuresOf creates the features for one run of the process. */
    public SimulatedWorldNode(final int nodeId, final SimulationContext context, final SeededRandom random,
        final Function<Outbox, WorldFeatures> featuresOf)
    {
        super(nodeId, context, random,
            new NodeRegistration(CAPACITY, "node:" + nodeId, "play:" + nodeId, new NodeRegistration.WorldPart()));
        this.featuresOf = featuresOf;
    }

    /** Sets the share of received packets that are lost. As many are duplicated. */
    public void packetFaults(final int perMille)
    {
        faultsPerMille = perMille;
    }

    @Override
    void startAgents()
    {
        final Outbox outbox = new Outbox(this::wakeUp);
        packets = new SimulatedPlayPort(this);
        queries = new SimulatedQueryPort(this, outbox.queries());
        agent = new WorldAgent(nodeId(), schedule()::nowNs,
            (listener) -> new SimulatedWorldBackend(new SimulatedMasterPort(this, listener), packets, queries),
            () -> DATABASES, outbox, featuresOf.apply(outbox), new Counters());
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
        if (!isStopping())
        {
            queries.onAnswer(answer, length);
        }
    }

    @Override
    public void onPacket(final int fromNodeId, final DirectBuffer packet)
    {
        final int copies = random().perMille(faultsPerMille) ? 0 : random().perMille(faultsPerMille) ? 2 : 1;
        for (int i = 0; i < copies; i++)
        {
            packets.onPacket(fromNodeId, packet);
        }
    }

    private record SimulatedWorldBackend(
        SimulatedMasterPort master, SimulatedPlayPort peers, SimulatedQueryPort queries) implements WorldBackend
    {
        @Override
        public int poll(final long nowNs, final FragmentHandler handler)
        {
            return master.poll(nowNs) + peers.poll(handler, Integer.MAX_VALUE) + queries.poll(nowNs);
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
        public long position()
        {
            return master.position();
        }

        @Override
        public boolean sendQuery(final DirectBuffer buffer, final int length, final long queryId, final long nowNs)
        {
            return queries.send(buffer, length, queryId, nowNs);
        }

        @Override
        public void onPeerUp(final int nodeId, final String playEndpoint)
        {
            peers.onNodeUp(nodeId, playEndpoint);
        }

        @Override
        public void onPeerGone(final int nodeId)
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
