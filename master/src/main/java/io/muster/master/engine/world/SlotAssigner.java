package io.muster.master.engine.world;

import io.muster.codecs.SlotsChangedEncoder;
import io.muster.codecs.world.SlotTable;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.OutboxWriter;

/**
 * Keeps the slot table: the list of the world nodes that are up, are not draining and have the cluster's databases.
 * Each node computes the slots from that list. World nodes beyond {@link SlotTable#NODES_MAX} are spares.
 */
final class SlotAssigner
{
    private final SlotsChangedEncoder slotsChanged = new SlotsChangedEncoder();
    private final StoreDirectory store;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;

    SlotAssigner(final StoreDirectory store, final NodeDirectory nodes, final OutboxWriter outboxes)
    {
        this.store = store;
        this.nodes = nodes;
        this.outboxes = outboxes;
    }

    /** Updates the list. If it changes, raises the epoch, sends the list to all nodes and returns true. */
    boolean update()
    {
        int count = 0;
        boolean isChanged = false;
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            final boolean hasSlots = node.hasStore() && !node.isDraining() && count < SlotTable.NODES_MAX;
            count += hasSlots ? 1 : 0;
            if (hasSlots != node.hasSlots())
            {
                isChanged = true;
                node.setHasSlots(hasSlots);
            }
        }
        if (isChanged)
        {
            store.put(StoreDirectory.NODES, count);
            publish();
        }
        return isChanged;
    }

    /** Raises the epoch, and sends the list to all nodes. */
    void publish()
    {
        store.put(StoreDirectory.EPOCH, store.get(StoreDirectory.EPOCH) + 1);
        final int length = encode();
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (receivesSlots(node))
            {
                outboxes.send(node, length);
            }
        }
    }

    /** Sends the list to one node, if the cluster has a store. */
    void sendTo(final Node node)
    {
        if (store.get(StoreDirectory.STORE_ID) != 0 && receivesSlots(node))
        {
            outboxes.send(node, encode());
        }
    }

    /** A world node takes its first list as the sign that its databases were accepted. */
    private static boolean receivesSlots(final Node node)
    {
        return switch (node.kind())
        {
            case SESSION, GAME, MATCH -> true;
            case WORLD -> node.hasStore();
            case SBE_UNKNOWN, NULL_VAL -> false;
        };
    }

    private int encode()
    {
        final SlotsChangedEncoder.NodesEncoder group =
            slotsChanged.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .epoch(store.get(StoreDirectory.EPOCH))
                .storeId(store.get(StoreDirectory.STORE_ID))
                .nodesCount((int)store.get(StoreDirectory.NODES));
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.hasSlots())
            {
                group.next().nodeId(node.nodeId());
            }
        }
        return slotsChanged.limit();
    }
}
