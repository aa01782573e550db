package io.muster.master.engine.standby;

import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.NodeVersions;
import io.muster.master.engine.log.LogClock;

import static io.muster.master.engine.slab.Slab.NONE;

/** Selects the node of a standby: the primary's region comes first, then another zone, then the lowest load. */
final class StandbyPlacement
{
    private static final long SAME_ZONE_COST = 1L << 32;
    private static final long OTHER_REGION_COST = 1L << 33;

    private final Directories directories;
    private final InstanceDirectory instances;
    private final StandbyDirectory standbys;
    private final LogClock clock;

    StandbyPlacement(final Directories directories, final StandbyDirectory standbys, final LogClock clock)
    {
        this.directories = directories;
        instances = directories.instances();
        this.standbys = standbys;
        this.clock = clock;
    }

    /**
     * Returns the best node for the standby of an instance, or null.
     *
     * @param toNodeId the only choice, or 0.
     * @param mayBeFar false to stay in the {@code node.region} of the primary. A far standby delays each output by a
     *                 round trip, and stalls its game while the link between the regions is cut.
     */
    Node find(final int instance, final long toNodeId, final boolean mayBeFar)
    {
        final NodeDirectory nodes = directories.nodes();
        final Node primary = nodes.byId(instances.nodeId(instance));
        final boolean mayLeave = mayBeFar || directories.regions().of(primary) == 0;
        Node best = null;
        long bestCost = Long.MAX_VALUE;
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            final long cost = loadOf(node) + (node.region() == primary.region() ? 0 : OTHER_REGION_COST) +
                (primary.zone() != 0 && node.zone() == primary.zone() ? SAME_ZONE_COST : 0);
            if (cost < bestCost && (toNodeId == 0 || toNodeId == node.nodeId()) &&
                (mayLeave || node.region() == primary.region()) &&
                refusalOf(instance, node) == RefusalCode.NONE && isAnswering(node))
            {
                best = node;
                bestCost = cost;
            }
        }
        return best;
    }

    /** True if a node can take an instance, now or when it answers and has room. @param toNodeId as above. */
    boolean hasCandidate(final int instance, final long toNodeId)
    {
        for (Node node = directories.nodes().first(); node != null; node = directories.nodes().next(node))
        {
            final RefusalCode code = refusalOf(instance, node);
            if ((toNodeId == 0 || toNodeId == node.nodeId()) &&
                (code == RefusalCode.NONE || code == RefusalCode.GAME_NODES_FULL))
            {
                return true;
            }
        }
        return false;
    }

    /** Returns the reason for which a node, which may be null, cannot take an instance; or NONE. */
    RefusalCode refusalOf(final int instance, final Node node)
    {
        if (node == null || !node.isUp() || node.kind() != NodeKind.GAME || node.isSuspended())
        {
            return RefusalCode.NODE_UNKNOWN;
        }
        if (node.nodeId() == instances.nodeId(instance) || node.isDraining())
        {
            return node.nodeId() == instances.nodeId(instance) ? RefusalCode.ALREADY_THERE : RefusalCode.NODE_DRAINING;
        }
        final int game = instances.versions().gameOf(instance);
        final RefusalCode code = game == NONE ? refusalOfOwnGame(instance, node) : refusalOfVersion(game, node);
        return code != RefusalCode.NONE || loadOf(node) < node.registration().capacity() ?
            code : RefusalCode.GAME_NODES_FULL;
    }

    /** A node that is still loading the version counts as full, since that passes too. */
    private RefusalCode refusalOfVersion(final int game, final Node node)
    {
        final NodeVersions loads = directories.nodeVersions();
        final int version = directories.versions().versionOf(game);
        return !loads.takes(node, game) ? RefusalCode.GAME_TYPE_UNKNOWN :
            loads.hasFailed(node, version) ? RefusalCode.GAME_VERSION_MISSING :
            loads.hasLoaded(node, version) ? RefusalCode.NONE : RefusalCode.GAME_NODES_FULL;
    }

    private RefusalCode refusalOfOwnGame(final int instance, final Node node)
    {
        final GameTypeDirectory types = directories.gameTypes();
        final int type = instances.type(instance);
        final GameOffer offer = node.registration().offerOf(types.head(type), types.tail(type));
        if (offer == null || offer.seatsFor(instances.seatsMax(instance)) == 0)
        {
            return offer == null ? RefusalCode.GAME_TYPE_UNKNOWN : RefusalCode.SEATS_OUT_OF_RANGE;
        }
        return RefusalCode.NONE;
    }

    /** False for a node that has probably failed, although its lease has not expired yet. */
    private boolean isAnswering(final Node node)
    {
        return node.isResponsive() && standbys.byFormer.count(node.nodeId()) == 0 &&
            clock.nowMs() - node.lastContactMs() < directories.settings().inForce().leaseMs() / 2;
    }

    private int loadOf(final Node node)
    {
        return node.load() + standbys.byNode.count(node.nodeId());
    }
}
