package io.muster.master.engine.seat;

import io.muster.codecs.Capability;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.VersionState;
import io.muster.master.engine.directory.ClientTypes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.NodeVersions;
import io.muster.master.engine.directory.RegionDirectory;
import io.muster.master.engine.directory.SampleDirectory;
import io.muster.master.engine.directory.ServerSupplies;
import io.muster.master.engine.directory.ServerSupplies.Outlook;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;
import org.agrona.collections.IntArrayList;

import java.util.function.IntPredicate;

/**
 * Selects the game node for a new instance: among those that run the game and have capacity, the least loaded one.
 * During a roll those that have restarted come first, because the others would soon end the instance. A node that must
 * first start an engine server comes later, and a node whose ports may all be booked comes last.
 * <p>
 * It also selects the version, which must fit all players: the trial if its share is due, or else the current version.
 * A game that is in neither runs the version that the node has in its own jars.
 */
public final class Placement
{
    private final FeatureLevel level;
    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final GameTypeDirectory gameTypes;
    private final SampleDirectory samples;
    private final VersionDirectory versions;
    private final NodeVersions nodeVersions;
    private final ClientTypes clientTypes;
    private final RegionDirectory regions;
    private final ServerSupplies supplies;
    private final OperationDirectory operations;
    private final IntPredicate hasRoomForResults;
    private final SortedCursor byLoad = new SortedCursor();
    private final IntArrayList players = new IntArrayList(GameOffer.SEATS_MAX, Slab.NONE);
    private long region;
    private int game;
    private Node node;
    private int type;
    private int seats;
    /** Of the best node of the last search. */
    private Outlook outlook;

    /** @param hasRoomForResults false for a number of instances whose results the feed might lose. */
    public Placement(
        final Directories directories, final OperationDirectory operations, final IntPredicate hasRoomForResults)
    {
        this.hasRoomForResults = hasRoomForResults;
        this.operations = operations;
        level = directories.settings().level();
        nodes = directories.nodes();
        instances = directories.instances();
        gameTypes = directories.gameTypes();
        samples = directories.samples();
        versions = directories.versions();
        nodeVersions = directories.nodeVersions();
        clientTypes = directories.clientTypes();
        regions = directories.regions();
        supplies = directories.supplies();
    }

    /** Returns an empty list for the users whose clients the next instance must fit. */
    public IntArrayList newPlayers()
    {
        players.clear();
        return players;
    }

    /**
     * Selects a node in the region of most players, or else in the nearest region that has room.
     *
     * @param seatsAsked requested number of seats; 0: the game's default.
     * @return NONE, or the refusal of the node that came closest.
     */
    public RefusalCode find(final long typeHead, final long typeTail, final int seatsAsked)
    {
        return findNear(regions.ofMost(players), typeHead, typeTail, seatsAsked);
    }

    /**
     * Selects a node for a match. Before level 8 a game without an edition waits while its region is full, and
     * leaves the region only if no node there runs the game.
     *
     * @param regionHash that the latencies of the tickets have chosen, or 0.
     */
    public RefusalCode find(final long typeHead, final long typeTail, final int seatsAsked, final long regionHash)
    {
        if (regionHash == 0)
        {
            return find(typeHead, typeTail, seatsAsked);
        }
        final RefusalCode refusal = findIn(regionHash, typeHead, typeTail, seatsAsked);
        return refusal == RefusalCode.GAME_TYPE_UNKNOWN || refusal == RefusalCode.GAME_NODES_FULL && hasEdition(type) ?
            findNear(regionHash, typeHead, typeTail, seatsAsked) : refusal;
    }

    /** True from level 8 on. Before that, true if the version for new instances of a game has an edition. */
    public boolean hasEdition(final int gameType)
    {
        final int live = versions.mainGameOf(gameType);
        return level.has(Capability.ONE_BEHAVIOUR) ||
            live != Slab.NONE && versions.ofGame(live, VersionDirectory.EDITION) != 0;
    }

    /** Selects a node of a region, or else of the nearest region that has room. */
    RefusalCode findNear(final long home, final long typeHead, final long typeTail, final int seatsAsked)
    {
        for (int rank = 0;; rank++)
        {
            final long next = regions.nearest(home, rank);
            final RefusalCode refusal = findIn(next, typeHead, typeTail, seatsAsked);
            if (refusal == RefusalCode.NONE || next == 0)
            {
                return refusal;
            }
        }
    }

    /** Returns the region of most of a user and its companions, or 0. They are the {@link #newPlayers} then. */
    public long regionOf(final int user, final Companions companions)
    {
        players.clear();
        for (int i = 0; i < companions.seats(); i++)
        {
            players.addInt(companions.member(user, i));
        }
        return regions.ofMost(players);
    }

    /** Selects a node of one region. @param regionHash 0 for any. */
    public RefusalCode findIn(final long regionHash, final long typeHead, final long typeTail, final int seatsAsked)
    {
        if (samples.isOff(typeHead, typeTail))
        {
            return RefusalCode.GAME_TYPE_UNKNOWN;
        }
        region = regionHash;
        type = gameTypes.numberOf(typeHead, typeTail);
        final int trial = versions.gameIn(VersionState.TRIAL, type);
        if (trial != Slab.NONE && isTrialDue() && search(trial, seatsAsked) == RefusalCode.NONE)
        {
            return RefusalCode.NONE;
        }
        final RefusalCode refusal = search(versions.gameIn(VersionState.CURRENT, type), seatsAsked);
        final boolean hasOnlyTrial = refusal == RefusalCode.CLIENT_OUTDATED || refusal == RefusalCode.GAME_TYPE_UNKNOWN;
        return trial != Slab.NONE && hasOnlyTrial ? nearer(refusal, search(trial, seatsAsked)) : refusal;
    }

    /** Spreads the share evenly, beginning with the first instance. */
    private boolean isTrialDue()
    {
        final int trial = versions.in(VersionState.TRIAL);
        final long share = versions.get(trial, VersionDirectory.SHARE);
        return versions.get(trial, VersionDirectory.CHANCES) * share % 100 < share;
    }

    /** @param deployed a game of a deployed version, or NONE for the own games of the nodes. */
    private RefusalCode search(final int deployed, final int seatsAsked)
    {
        final long rollBeganMs = operations.rollBeganMs();
        final boolean isFound = rollBeganMs != 0 && search(deployed, seatsAsked, rollBeganMs) == RefusalCode.NONE;
        return isFound ? RefusalCode.NONE : search(deployed, seatsAsked, 0);
    }

    private RefusalCode search(final int deployed, final int seatsAsked, final long startedSinceMs)
    {
        RefusalCode refusal = RefusalCode.GAME_TYPE_UNKNOWN;
        outlook = Outlook.NONE;
        nodes.seekLeastLoaded(byLoad);
        while (byLoad.slot() != Slab.NONE && outlook != Outlook.READY)
        {
            final Node candidate = nodes.at(byLoad.slot());
            if (candidate.isUp() && !candidate.isDraining() && candidate.hasStartedSince(startedSinceMs) &&
                (region == 0 || candidate.region() == region))
            {
                refusal = nearer(refusal, deployed == Slab.NONE ?
                    considerOwn(candidate, seatsAsked) : considerDeployed(candidate, deployed, seatsAsked));
            }
            byLoad.advance();
        }
        if (refusal == RefusalCode.NONE && !hasRoomForResults.test(instances.table().slab().count() + 1))
        {
            return RefusalCode.FEED_FULL;
        }
        return refusal == RefusalCode.NONE && instances.isFull() ? RefusalCode.INSTANCES_FULL : refusal;
    }

    /** Returns the requested number of seats, or for 0 the default of the game; 0 if no node has the game. */
    int seatsOf(final long typeHead, final long typeTail, final int seatsAsked)
    {
        final int live = versions.mainGameOf(gameTypes.numberOf(typeHead, typeTail));
        if (live != Slab.NONE && seatsAsked == 0)
        {
            return versions.seatsFor(live, 0);
        }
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

    private RefusalCode considerOwn(final Node candidate, final int seatsAsked)
    {
        final GameOffer offer = candidate.registration().offerOf(gameTypes.head(type), gameTypes.tail(type));
        return offer == null ? RefusalCode.GAME_TYPE_UNKNOWN :
            consider(candidate, nodeVersions.ownGame(candidate, type), offer.seatsFor(seatsAsked));
    }

    private RefusalCode considerDeployed(final Node candidate, final int deployed, final int seatsAsked)
    {
        final int seatsOffered = versions.seatsFor(deployed, seatsAsked);
        return !nodeVersions.takes(candidate, deployed) ? RefusalCode.GAME_TYPE_UNKNOWN :
            seatsOffered != 0 && !nodeVersions.hasLoaded(candidate, versions.versionOf(deployed)) ?
            RefusalCode.GAME_NODES_FULL : consider(candidate, deployed, seatsOffered);
    }

    private RefusalCode consider(final Node candidate, final int gameOffered, final int seatsOffered)
    {
        for (int i = 0; i < players.size(); i++)
        {
            if (!clientTypes.isChoice(players.getInt(i), gameOffered))
            {
                return RefusalCode.CLIENT_OUTDATED;
            }
        }
        if (seatsOffered == 0)
        {
            return RefusalCode.SEATS_OUT_OF_RANGE;
        }
        if (candidate.load() >= candidate.registration().capacity() ||
            candidate.isSuspended() || !candidate.isResponsive() || !candidate.mayStartMore())
        {
            return RefusalCode.GAME_NODES_FULL;
        }
        final Outlook offered =
            supplies.of(candidate, versions.nameOf(gameOffered), gameTypes.head(type), gameTypes.tail(type));
        if (offered.compareTo(outlook) >= 0)
        {
            return RefusalCode.GAME_NODES_FULL;
        }

        outlook = offered;
        node = candidate;
        game = gameOffered;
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
            case CLIENT_OUTDATED -> 3;
            default -> 4;
        };
    }

    /**
     * True if no game node is ready, or one may soon take instances again.
     *
     * @param downSinceMs a node whose last contact is earlier does not count.
     */
    public boolean awaitsNode(final long downSinceMs)
    {
        final int current = versions.in(VersionState.CURRENT);
        boolean hasReady = false;
        for (Node next = nodes.first(); next != null; next = nodes.next(next))
        {
            final boolean isReady = next.isUp() && !next.isSuspended() && !next.isDraining() && next.isResponsive() &&
                next.mayStartMore() && (current == Slab.NONE || nodeVersions.hasLoaded(next, current));
            if (next.kind() == NodeKind.GAME && !isReady && next.lastContactMs() >= downSinceMs)
            {
                return true;
            }
            hasReady |= next.kind() == NodeKind.GAME && isReady;
        }
        return !hasReady;
    }

    /** Adds the instance on the selected node, with the selected version. */
    public int open(final long nowMs, final boolean isLayer)
    {
        final int instance = instances.open(node, type, seats, nowMs);
        instances.versions().pin(instance, instances.id(instance), game, isLayer);
        if (versions.gameIn(VersionState.TRIAL, type) != Slab.NONE)
        {
            final int trial = versions.in(VersionState.TRIAL);
            versions.table.put(trial, VersionDirectory.CHANCES, versions.get(trial, VersionDirectory.CHANCES) + 1);
        }
        return instance;
    }

    /** Returns the region of the selected node, or 0. */
    long selectedRegion()
    {
        return regions.of(node);
    }

    /** Returns the number of seats for the instance. */
    public int seats()
    {
        return seats;
    }
}
