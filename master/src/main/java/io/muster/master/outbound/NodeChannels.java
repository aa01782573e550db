package io.muster.master.outbound;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.muster.codecs.NodeKind;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.collections.Int2IntHashMap;

import java.util.concurrent.TimeUnit;

/**
 * The publications to all nodes that the engine knows, by the node's slot. The service's thread owns them.
 */
public final class NodeChannels implements EventPublications, AutoCloseable
{
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final NodeView nodes;
    private final NodeChannel[] channels;
    private final int[] takenSlots;
    private final Int2IntHashMap slotByNodeId;
    private int takenCount;
    private long changesSeen = -1;
    private long polledNs;

    public NodeChannels(final Aeron aeron, final NodeView nodes, final OutboundCounters counters)
    {
        this.nodes = nodes;
        channels = new NodeChannel[EngineSettings.NODES_MAX];
        takenSlots = new int[channels.length];
        slotByNodeId = new Int2IntHashMap(channels.length * 2, 0.55f, NO_SLOT);
        for (int slot = 0; slot < channels.length; slot++)
        {
            channels[slot] = new NodeChannel(aeron, counters.endpointsRefused);
        }
    }

    /** Adds and removes publications as the engine's nodes change, and opens those that are not open. */
    public void poll(final long nowNs)
    {
        if (changesSeen != nodes.changes())
        {
            update();
            changesSeen = nodes.changes();
        }
        if (nowNs - polledNs > POLL_INTERVAL_NS)
        {
            polledNs = nowNs;
            for (int i = 0; i < takenCount; i++)
            {
                channels[takenSlots[i]].poll(nowNs);
            }
        }
    }

    private void update()
    {
        takenCount = 0;
        slotByNodeId.clear();
        for (int slot = 0; slot < channels.length; slot++)
        {
            if (nodes.isTaken(slot))
            {
                takenSlots[takenCount++] = slot;
                slotByNodeId.put(nodes.nodeId(slot), slot);
                channels[slot].connectTo(nodes.eventEndpoint(slot),
                    nodes.kind(slot) != NodeKind.GAME && nodes.kind(slot) != NodeKind.MATCH);
            }
            else
            {
                channels[slot].close();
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
        return channels[slot].events();
    }

    /** Returns the publication for query results, or null while it is not open. */
    ExclusivePublication results(final int slot)
    {
        return channels[slot].results();
    }

    @Override
    public void close()
    {
        for (final NodeChannel channel : channels)
        {
            channel.close();
        }
    }
}
