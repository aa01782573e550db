package io.muster.master.engine.region;

import io.muster.codecs.BooleanType;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeLocatedEncoder;
import io.muster.codecs.SetRegionDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.RegionDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.suspension.Suspensions;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/** Records the region of each node and its neighbours, and reports the regions to the session nodes. */
public final class Regions implements Feature
{
    private final NodeLocatedEncoder nodeLocated = new NodeLocatedEncoder();
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final LongArrayList next = new LongArrayList(RegionDirectory.NEXT_MAX, 0);
    private final RegionDirectory regions;
    private final NodeDirectory nodes;
    private final ClusterSettings settings;
    private final OutboxWriter outboxes;
    private final Suspensions suspensions;

    public Regions(final Directories directories, final OutboxWriter outboxes, final Suspensions suspensions)
    {
        this.suspensions = suspensions;
        regions = directories.regions();
        nodes = directories.nodes();
        settings = directories.settings();
        this.outboxes = outboxes;
    }

    /** Ignores an empty name, and neighbours that have no region. */
    public void on(final Node from, final SetRegionDecoder command)
    {
        next.clear();
        for (final SetRegionDecoder.NextRegionsDecoder neighbour : command.nextRegions())
        {
            final long region = regions.of(nodes.byId(neighbour.nodeId()));
            if (region != 0 && next.size() < RegionDirectory.NEXT_MAX && !next.containsLong(region))
            {
                next.addLong(region);
            }
        }
        command.wrapRegion(name);
        if (name.capacity() == 0)
        {
            return;
        }

        final long before = regions.of(from);
        regions.set(from, name);
        for (int rank = 0; rank < next.size(); rank++)
        {
            regions.setNext(from, rank, next.getLong(rank));
        }
        if (regions.of(from) != before)
        {
            outboxes.sendToAll(nodes, NodeKind.SESSION, encode(from));
        }
        if (command.isBack() == BooleanType.TRUE)
        {
            suspensions.onBack(from);
        }
    }

    @Override
    public void onNodeRegistered(final Node registered)
    {
        regions.remove(registered);
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (registered.kind() == NodeKind.SESSION && node.isUp() && regions.of(node) != 0)
            {
                outboxes.send(registered, encode(node));
            }
        }
    }

    private int encode(final Node node)
    {
        final DirectBuffer region = regions.nameOf(node);
        return nodeLocated.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .nodeId(node.nodeId())
            .kind(node.kind())
            .keptMs(settings.inForce().leaseMs() + settings.inForce().reclaimMs())
            .putRegion(region, 0, region.capacity())
            .limit();
    }
}
