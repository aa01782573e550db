package io.muster.codecs.world;

import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.match.TextHash;

import java.util.concurrent.TimeUnit;

/**
 * A node's copy of the master's slot table, which names the world node of each owner. Allocates nothing.
 * <p>
 * Every world node can serve every owner, because the database checks write ids and fences. The table only keeps the
 * requests of one owner together. So a sender need not wait for the lease of a silent node: each further attempt goes
 * to the next node.
 */
public final class SlotTable
{
    /** Number of slots. Stored data depends on it, and on {@link #slotOf}. */
    public static final int SLOTS = 4096;
    /** Maximum number of world nodes that have slots. */
    public static final int NODES_MAX = 32;
    /** The id of no node. */
    public static final int NO_NODE = -1;
    /** Time after which a sender repeats a request that has no reply. */
    public static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);

    private final int[] nodeIds = new int[NODES_MAX];
    private int count;
    private long epoch;

    /** Returns the slot of an owner. */
    public static int slotOf(final long owner)
    {
        return (int)TextHash.mix(owner) & SLOTS - 1;
    }

    /** Replaces the table. */
    public void on(final SlotsChangedDecoder event)
    {
        epoch = event.epoch();
        count = 0;
        for (final SlotsChangedDecoder.NodesDecoder node : event.nodes())
        {
            nodeIds[count++] = node.nodeId();
        }
    }

    /** Returns the epoch of the table; 0 if the cluster has never had a store. */
    public long epoch()
    {
        return epoch;
    }

    /** True if no world node has slots. */
    public boolean isEmpty()
    {
        return count == 0;
    }

    /** Returns the number of nodes that have slots. */
    public int size()
    {
        return count;
    }

    /** True if a node has slots. */
    public boolean contains(final int nodeId)
    {
        for (int i = 0; i < count; i++)
        {
            if (nodeIds[i] == nodeId)
            {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of slots of a node. */
    public int slotsOf(final int nodeId)
    {
        int slots = 0;
        for (int slot = 0; slot < SLOTS && count > 0; slot++)
        {
            slots += nodeIds[indexOf(slot)] == nodeId ? 1 : 0;
        }
        return slots;
    }

    /**
     * Returns the node to which a request goes, or {@link #NO_NODE}.
     *
     * @param attempt the number of times that the request was sent without a reply.
     */
    public int nodeOf(final long owner, final int attempt)
    {
        return count == 0 ? NO_NODE : nodeIds[Math.floorMod(indexOf(slotOf(owner)) + attempt, count)];
    }

    /** Rendezvous hashing: when a node comes or goes, only its own slots move. */
    private int indexOf(final int slot)
    {
        int best = 0;
        for (int i = 1; i < count; i++)
        {
            best = weightOf(slot, nodeIds[i]) > weightOf(slot, nodeIds[best]) ? i : best;
        }
        return best;
    }

    private static long weightOf(final int slot, final int nodeId)
    {
        return TextHash.mix((long)nodeId * SLOTS + slot);
    }
}
