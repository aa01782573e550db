package io.muster.master.engine.seat;

import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.SampleDirectory;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.slab.Slab;

import java.util.function.IntPredicate;

/**
 * Selects the game node for a new instance: among those that run the game and have capacity, the least loaded one.
 * During a roll those that have restarted come first, because the others would soon end the instance.
 */
public final class Placement
{
    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final GameTypeDirectory gameTypes;
    private final SampleDirectory samples;
    private final OperationDirectory operations;
    private final IntPredicate hasRoomForResults;
    private final SortedCursor byLoad = new SortedCursor();
    private long region;
    private Node node;
    private int type;
    private int seats;

    /** @param hasRoomForResults false for a number of instances whose results the feed might lose. */
    public Placement(
        final Directories directories, final OperationDirectory operations, final IntPredicate hasRoomForResults)
    {
        this.hasRoomForResults = hasRoomForResults;
        this.operations = operations;
        nodes = directories.nodes();
        instances = directories.instances();
        gameTypes = directories.gameTypes();
        samples = directories.samples();
    }

    /**
     * Selects a node.
     *
     * @param seatsAsked requested number of seats; 0: the game's default.
     * @return NONE, or the refusal of the node that came closest.
     */
    public RefusalCode find(final long typeHead, final long typeTail, final int seatsAsked)
    {
        return findIn(0, typeHead, typeTail, seatsAsked);
    }

    /** Selects a node of a region; any node if none of that region runs the game. @param regionHash 0 for any. */
    public RefusalCode find(final long typeHead, final long typeTail, final int seatsAsked, final long regionHash)
    {
        final RefusalCode refusal = findIn(regionHash, typeHead, typeTail, seatsAsked);
        return refusal == RefusalCode.GAME_TYPE_UNKNOWN ? findIn(0, typeHead, typeTail, seatsAsked) : refusal;
    }

    private RefusalCode findIn(final long regionHash, final long typeHead, final long typeTail, final int seatsAsked)
    {
        if (samples.isOff(typeHead, typeTail))
        {
            return RefusalCode.GAME_TYPE_UNKNOWN;
        }
        region = regionHash;
        final long rollBeganMs = operations.rollBeganMs();
        final boolean isFound =
            rollBeganMs != 0 && search(typeHead, typeTail, seatsAsked, rollBeganMs) == RefusalCode.NONE;
        return isFound ? RefusalCode.NONE : search(typeHead, typeTail, seatsAsked, 0);
    }

    private RefusalCode search(
        final long typeHead, final long typeTail, final int seatsAsked, final long startedSinceMs)
    {
        RefusalCode refusal = RefusalCode.GAME_TYPE_UNKNOWN;
        nodes.seekLeastLoaded(byLoad);
        while (byLoad.slot() != Slab.NONE && refusal != RefusalCode.NONE)
        {
            final Node candidate = nodes.at(byLoad.slot());
            final GameOffer offer = offerOf(candidate, typeHead, typeTail);
            if (offer != null && candidate.hasStartedSince(startedSinceMs) &&
                (region == 0 || candidate.region() == region))
            {
                refusal = nearer(refusal, consider(candidate, offer.seatsFor(seatsAsked)));
            }
            byLoad.advance();
        }
        type = gameTypes.numberOf(typeHead, typeTail);
        if (refusal == RefusalCode.NONE && !hasRoomForResults.test(instances.table().slab().count() + 1))
        {
            return RefusalCode.FEED_FULL;
        }
        return refusal == RefusalCode.NONE && instances.isFull() ? RefusalCode.INSTANCES_FULL : refusal;
    }

    /** Returns the requested number of seats, or for 0 the default of the game; 0 if no node has the game. */
    int seatsOf(final long typeHead, final long typeTail, final int seatsAsked)
    {
        for (Node next = nodes.first(); next != null && seatsAsked == 0; next = nodes.next(next))
        {
            final GameOffer offer = next.isUp() ? next.registration().offerOf(typeHead, typeTail) : null;
            if (offer != null)
            {
                return offer.seatsFor(0);
            }
        }
        return seatsAsked;
    }

    private static GameOffer offerOf(final Node candidate, final long typeHead, final long typeTail)
    {
        return candidate.isUp() && !candidate.isDraining() ?
            candidate.registration().offerOf(typeHead, typeTail) : null;
    }

    private RefusalCode consider(final Node candidate, final int seatsOffered)
    {
        if (seatsOffered == 0)
        {
            return RefusalCode.SEATS_OUT_OF_RANGE;
        }
        if (candidate.load() >= candidate.registration().capacity() ||
            candidate.isSuspended() || !candidate.isResponsive() || !candidate.mayStartMore())
        {
            return RefusalCode.GAME_NODES_FULL;
        }
        node = candidate;
        seats = seatsOffered;
        return RefusalCode.NONE;
    }

    private static RefusalCode nearer(final RefusalCode one, final RefusalCode other)
    {
        return distanceOf(one) <= distanceOf(other) ? one : other;
    }

    private static int distanceOf(final RefusalCode refusal)
    {
        return switch (refusal)
        {
            case NONE -> 0;
            case GAME_NODES_FULL -> 1;
            case SEATS_OUT_OF_RANGE -> 2;
            default -> 3;
        };
    }

    /** Returns the selected node. */
    public Node node()
    {
        return node;
    }

    /** Returns the number of the game type. */
    public int type()
    {
        return type;
    }

    /** Returns the number of seats for the instance. */
    public int seats()
    {
        return seats;
    }
}
