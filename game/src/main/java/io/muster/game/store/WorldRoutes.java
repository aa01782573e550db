package io.muster.game.store;

import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.world.SlotTable;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the world node for a request. A node that has left a request without a reply is avoided for a while, so that
 * only the first requests wait for a dead node whose lease has not expired yet.
 */
final class WorldRoutes
{
    private static final long AVOID_NS = TimeUnit.SECONDS.toNanos(5);

    final SlotTable table = new SlotTable();
    /** The id of this game node. */
    final int senderId;
    /** The store of the cluster, or 0 before the first table. */
    long storeId;

    private final StoreChannel channel;
    private final Map<Integer, Long> avoidedUntilNs = new HashMap<>();
    private long requestId;

    /** @param startMs the epoch time, which keeps the ids of requests apart from those of an earlier process. */
    WorldRoutes(final StoreChannel channel, final int senderId, final long startMs)
    {
        this.channel = channel;
        this.senderId = senderId;
        requestId = startMs << 16;
    }

    void on(final SlotsChangedDecoder event)
    {
        storeId = event.storeId();
        table.on(event);
        avoidedUntilNs.keySet().removeIf((nodeId) -> !table.contains(nodeId));
        channel.hasWorldNodes = !table.isEmpty();
    }

    long nextRequestId()
    {
        return ++requestId;
    }

    /** Sends a request; the table must not be empty. @return the id of the world node. */
    int send(final long owner, final int attempt, final byte[] message, final long nowNs)
    {
        final int nodeId = nodeOf(owner, attempt, nowNs);
        channel.send(nodeId, message);
        return nodeId;
    }

    void onSilent(final int nodeId, final long nowNs)
    {
        avoidedUntilNs.put(nodeId, nowNs + AVOID_NS);
    }

    private int nodeOf(final long owner, final int attempt, final long nowNs)
    {
        for (int i = 0; i <= avoidedUntilNs.size(); i++)
        {
            final int nodeId = table.nodeOf(owner, attempt + i);
            if (nowNs - avoidedUntilNs.getOrDefault(nodeId, nowNs) >= 0)
            {
                return nodeId;
            }
        }
        return table.nodeOf(owner, attempt);
    }
}
