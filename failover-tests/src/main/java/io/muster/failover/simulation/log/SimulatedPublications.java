package io.muster.failover.simulation.log;

import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.outbound.EventPublication;
import io.muster.master.outbound.EventPublications;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/** The publications of one replica to the nodes that its engine has registered, over the simulated network. */
final class SimulatedPublications implements EventPublications
{
    private static final int NO_ROOM_PER_MILLE = 5;

    private final SimulatedCluster cluster;
    private final int memberId;
    private final NodeView nodes;
    private final int[] takenSlots;
    private final EventPublication[] publications;
    private final Int2IntHashMap slotByNodeId = new Int2IntHashMap(NO_SLOT);
    private int takenCount;
    private long changesSeen = -1;

    SimulatedPublications(final SimulatedCluster cluster, final int memberId, final NodeView nodes)
    {
        this.cluster = cluster;
        this.memberId = memberId;
        this.nodes = nodes;
        takenSlots = new int[EngineSettings.NODES_MAX];
        publications = new EventPublication[EngineSettings.NODES_MAX];
    }

    /** Updates the publications when the engine's nodes have changed. */
    void poll()
    {
        if (changesSeen == nodes.changes())
        {
            return;
        }
        changesSeen = nodes.changes();
        takenCount = 0;
        slotByNodeId.clear();
        for (int slot = 0; slot < nodes.slotsUsed(); slot++)
        {
            publications[slot] = null;
            if (nodes.isTaken(slot))
            {
                takenSlots[takenCount++] = slot;
                slotByNodeId.put(nodes.nodeId(slot), slot);
                final NodeEndpoint node = cluster.node(nodes.nodeId(slot));
                publications[slot] = node == null ? null : new SimulatedPublication(node);
            }
        }
    }

    @Override
    public int count()
    {
        return takenCount;
    }

    @Override
    public int slot(final int index)
    {
        return takenSlots[index];
    }

    @Override
    public int slotOf(final int nodeId)
    {
        return slotByNodeId.get(nodeId);
    }

    @Override
    public EventPublication publication(final int slot)
    {
        return publications[slot];
    }

    /** The publication to one node. */
    private final class SimulatedPublication implements EventPublication
    {
        private final NodeEndpoint node;

        private SimulatedPublication(final NodeEndpoint node)
        {
            this.node = node;
        }

        @Override
        public boolean hasRoom()
        {
            return true;
        }

        @Override
        public int messageBytesMax()
        {
            return cluster.settings().datagramBytes();
        }

        @Override
        public boolean offer(final DirectBuffer buffer, final int length)
        {
            if (cluster.isBackPressured(NO_ROOM_PER_MILLE))
            {
                cluster.simulationCounters().count(SimulatedFault.NO_ROOM);
                return false;
            }
            cluster.observer().onSending(memberId, buffer, length);
            final byte[] copy = new byte[length];
            buffer.getBytes(0, copy);
            final DirectBuffer batch = new UnsafeBuffer(copy);
            cluster.network().sendDatagram(memberId, node, () -> node.onEvents(batch, length));
            return true;
        }
    }
}
