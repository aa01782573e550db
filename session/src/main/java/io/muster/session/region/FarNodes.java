package io.muster.session.region;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ProbeRegionEncoder;
import io.muster.codecs.RegionProbedDecoder;
import io.muster.session.backend.Backend;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The game nodes outside this region, in the order of their round trips, which probes measure. */
final class FarNodes
{
    static final long PROBE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(400);
    /** A node that has replied to no probe for this time is silent. */
    static final long SILENT_NS = TimeUnit.SECONDS.toNanos(2);

    /** Two nodes change places only if their round trips differ by this time and a fifth, so noise changes no order. */
    private static final long MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int MARGIN_DIVISOR = 5;
    private static final int RISE_DIVISOR = 8;
    /** Nodes whose round trips to the masters differ by at most this time are equally near to them. */
    private static final int NEAR_MS = 10;
    private static final int UNKNOWN_MS = Integer.MAX_VALUE;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ProbeRegionEncoder probe = new ProbeRegionEncoder();
    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ProbeRegionEncoder.BLOCK_LENGTH]);
    private final List<FarNode> nodes = new ArrayList<>();
    private final Backend backend;
    private final int ownNodeId;

    FarNodes(final Backend backend, final int ownNodeId)
    {
        this.backend = backend;
        this.ownNodeId = ownNodeId;
    }

    void add(final int nodeId, final long nowNs)
    {
        if (find(nodeId) == null)
        {
            nodes.add(new FarNode(nodeId, nowNs));
        }
    }

    void clear()
    {
        nodes.clear();
    }

    void remove(final int nodeId)
    {
        nodes.remove(find(nodeId));
    }

    /** A shorter round trip counts at once. A longer one may be a pause or a reply from before a cut. */
    void on(final RegionProbedDecoder reply, final long nowNs)
    {
        final FarNode node = find(reply.nodeId());
        if (node != null)
        {
            final long sampleNs = Math.max(1, Math.min(SILENT_NS, nowNs - reply.sentNs()));
            node.roundTripNs = node.roundTripNs == 0 ? sampleNs :
                Math.min(sampleNs, node.roundTripNs + node.roundTripNs / RISE_DIVISOR);
            node.heardNs = nowNs;
            node.toMastersMs = Math.max(0, reply.roundTripMs());
        }
    }

    /** Probes each node, and replaces the contents of a list with the ids of those that reply, nearest first. */
    void probe(final long nowNs, final IntArrayList replying)
    {
        probe.wrapAndApplyHeader(buffer, 0, header).sentNs(nowNs).nodeId(ownNodeId);
        for (int i = 0; i < nodes.size(); i++)
        {
            backend.sendPacket(nodes.get(i).nodeId, buffer, 0, buffer.capacity());
            for (int k = i; k > 0 && nodes.get(k).isNearerThan(nodes.get(k - 1)); k--)
            {
                Collections.swap(nodes, k, k - 1);
            }
        }
        replying.clear();
        for (int i = 0; i < nodes.size(); i++)
        {
            if (nodes.get(i).roundTripNs != 0 && nowNs - nodes.get(i).heardNs < SILENT_NS)
            {
                replying.addInt(nodes.get(i).nodeId);
            }
        }
    }

    /** False for a node of this region. */
    boolean isSilent(final int nodeId, final long nowNs)
    {
        final FarNode node = find(nodeId);
        return node != null && nowNs - node.heardNs >= SILENT_NS;
    }

    /**
     * True if the nodes beside the masters are all silent. Other regions may share the broken link, so their replies
     * prove nothing. False for a node that is nearer to the masters than all far nodes.
     */
    boolean isHomeSilent(final long nowNs)
    {
        int leastMs = UNKNOWN_MS;
        for (int i = 0; i < nodes.size(); i++)
        {
            leastMs = Math.min(leastMs, nodes.get(i).toMastersMs);
        }
        boolean isSilent = leastMs != UNKNOWN_MS && leastMs <= backend.masterRoundTripMs() + NEAR_MS;
        for (int i = 0; i < nodes.size(); i++)
        {
            isSilent &= nodes.get(i).toMastersMs - leastMs > NEAR_MS || nowNs - nodes.get(i).heardNs >= SILENT_NS;
        }
        return isSilent;
    }

    private FarNode find(final int nodeId)
    {
        for (int i = 0; i < nodes.size(); i++)
        {
            if (nodes.get(i).nodeId == nodeId)
            {
                return nodes.get(i);
            }
        }
        return null;
    }

    private static final class FarNode
    {
        private final int nodeId;
        private long heardNs;
        /** 0 until the first reply. */
        private long roundTripNs;
        private int toMastersMs = UNKNOWN_MS;

        FarNode(final int nodeId, final long nowNs)
        {
            this.nodeId = nodeId;
            heardNs = nowNs;
        }

        boolean isNearerThan(final FarNode other)
        {
            return roundTripNs != 0 &&
                (other.roundTripNs == 0 || roundTripNs + roundTripNs / MARGIN_DIVISOR + MARGIN_NS < other.roundTripNs);
        }
    }
}
