package io.muster.master.engine.operation;

import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.DrainTargets;

import java.util.List;

/** The preconditions of a drain: the other nodes must be able to take over. */
final class DrainRules
{
    private final NodeDirectory nodes;
    private final DrainTargets targets = new DrainTargets();
    private long room;

    DrainRules(final NodeDirectory nodes)
    {
        this.nodes = nodes;
    }

    /** Returns the reason for which a node cannot be drained, or NONE. @param isForced to drain the last node. */
    RefusalCode refusalOf(final Node node, final boolean isForced)
    {
        room = 0;
        if (node == null || !node.isUp())
        {
            return RefusalCode.NODE_UNKNOWN;
        }
        return switch (node.kind())
        {
            case GAME -> refusalByGames(node, isForced);
            case WORLD -> isForced || areSlotsServedWithout(node) ? RefusalCode.NONE : RefusalCode.LAST_NODE;
            case SESSION, MATCH, SBE_UNKNOWN, NULL_VAL -> refusalByRoom(node, isForced);
        };
    }

    private RefusalCode refusalByGames(final Node node, final boolean isForced)
    {
        return isForced || areGamesElsewhere(node) ? RefusalCode.NONE : RefusalCode.LAST_NODE;
    }

    private boolean areSlotsServedWithout(final Node node)
    {
        for (Node other = nodes.first(); other != null; other = nodes.next(other))
        {
            if (other != node && other.hasSlots())
            {
                return true;
            }
        }
        return !node.hasSlots();
    }

    private RefusalCode refusalByRoom(final Node node, final boolean isForced)
    {
        collect(node, 0, 0);
        final boolean isLast = room == 0 && !hasOther(node);
        return isLast ? isForced ? RefusalCode.NONE : RefusalCode.LAST_NODE :
            room < node.load() ? RefusalCode.NODES_TOO_FULL : RefusalCode.NONE;
    }

    /** Returns the number of players that the other session nodes can take, as of the last check. */
    long room()
    {
        return room;
    }

    /**
     * Returns the session nodes that can take the players of a node. Players that other drains have yet to move need
     * their share of the room. The players stay in their region if its nodes have enough room.
     *
     * @param rollBeganMs of the running roll, or 0. If the nodes that it has restarted have enough room, the others are
     *                    left out, since they would move the same players again.
     */
    DrainTargets targetsOf(final Node node, final long rollBeganMs)
    {
        final int needed = Math.max(1, node.load());
        if (collect(node, rollBeganMs, node.region()) < needed && collect(node, 0, node.region()) < needed &&
            collect(node, rollBeganMs, 0) < needed)
        {
            collect(node, 0, 0);
        }
        return targets;
    }

    /** Returns the room of the nodes that it has found. @param region 0 for all. */
    private long collect(final Node node, final long startedSinceMs, final long region)
    {
        targets.clear();
        room = 0;
        for (Node other = nodes.first(); other != null; other = nodes.next(other))
        {
            final boolean isNear = isOther(other, node) && (region == 0 || other.region() == region) &&
                (other.kind() != NodeKind.SESSION || !other.isSuspended());
            if (isNear && other.isDraining())
            {
                room -= other.load();
            }
            else if (isNear && other.hasStartedSince(startedSinceMs))
            {
                final int free = Math.max(0, other.registration().capacity() - other.load());
                targets.add(other.nodeId(), free);
                room += free;
            }
        }
        room = Math.max(0, room);
        return room;
    }

    private boolean hasOther(final Node node)
    {
        for (Node other = nodes.first(); other != null; other = nodes.next(other))
        {
            if (isOther(other, node) && !other.isDraining())
            {
                return true;
            }
        }
        return false;
    }

    private static boolean isOther(final Node other, final Node node)
    {
        return other != node && other.isUp() && other.kind() == node.kind();
    }

    private boolean areGamesElsewhere(final Node node)
    {
        final List<GameOffer> games = node.registration().role().games();
        for (int i = 0; i < games.size(); i++)
        {
            if (!isElsewhere(node, games.get(i)))
            {
                return false;
            }
        }
        return true;
    }

    private boolean isElsewhere(final Node node, final GameOffer game)
    {
        for (Node other = nodes.first(); other != null; other = nodes.next(other))
        {
            if (isOther(other, node) && !other.isDraining() &&
                other.registration().offerOf(game.typeHead(), game.typeTail()) != null)
            {
                return true;
            }
        }
        return false;
    }
}
