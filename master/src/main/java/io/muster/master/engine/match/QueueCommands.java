package io.muster.master.engine.match;

import io.muster.codecs.ChangeQueueDecoder;
import io.muster.codecs.ChangeRangesDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.PutQueueDecoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.RangeAction;
import io.muster.codecs.ReadQueueDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.RangeTable;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import org.agrona.concurrent.UnsafeBuffer;

/** Changes queues and their ranges: at the request of match nodes, and when a match node is lost or drained. */
final class QueueCommands
{
    private final UnsafeBuffer definition = new UnsafeBuffer(0, 0);
    private final QueueDirectory queues;
    private final NodeDirectory nodes;

    QueueCommands(final QueueDirectory queues, final NodeDirectory nodes)
    {
        this.queues = queues;
        this.nodes = nodes;
    }

    RefusalCode on(final PutQueueDecoder command)
    {
        final int known = queues.byName(command.queue());
        if (!Keyword.isKeyword(command.queue()) || command.timeoutMs() < 1)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        if (known != Slab.NONE && command.versionSeen() != queues.load(known).version)
        {
            return RefusalCode.QUEUE_CHANGED;
        }
        return define(known, command);
    }

    void defineIfChanged(final PutQueueDecoder command)
    {
        final int known = queues.byName(command.queue());
        command.wrapDefinition(definition);
        if (queues.stateOf(command.queue()) == QueueState.DELETED || !queues.hasDefinition(known, definition))
        {
            define(known, command.sbeRewind());
        }
        else
        {
            setGame(command);
        }
    }

    private RefusalCode define(final int known, final PutQueueDecoder command)
    {
        final int queue = known == Slab.NONE ? queues.open(command.queue()) : known;
        if (queue == Slab.NONE)
        {
            return RefusalCode.QUEUES_FULL;
        }
        command.wrapDefinition(definition);
        queues.define(queue, definition);
        final QueueRoute route = queues.load(queue);
        route.version++;
        route.keyName = command.keyName();
        route.timeoutMs = command.timeoutMs();
        route.state = route.state == QueueState.DELETED ? QueueState.OPEN : route.state;
        assignOwner(queue, route.ranges);
        queues.save(queue);
        setGame(command);
        return RefusalCode.NONE;
    }

    /** The versions that an earlier release has deployed do not name the games of their queues. */
    private void setGame(final PutQueueDecoder command)
    {
        if (command.actingVersion() >= PutQueueDecoder.gameTypeSinceVersion())
        {
            queues.setGame(
                command.queue(), command.buffer(), command.offset() + PutQueueDecoder.gameTypeEncodingOffset());
        }
    }

    RefusalCode on(final ChangeQueueDecoder command)
    {
        if (command.stateRaw() < QueueState.OPEN.value() || command.stateRaw() > QueueState.DELETED.value())
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        return change(command.queue(), command.state());
    }

    RefusalCode change(final long name, final QueueState state)
    {
        if (queues.stateOf(name) == QueueState.DELETED)
        {
            return RefusalCode.QUEUE_UNKNOWN;
        }
        final int queue = queues.byName(name);
        queues.load(queue).state = state;
        queues.save(queue);
        return RefusalCode.NONE;
    }

    RefusalCode on(final Node from, final ChangeRangesDecoder command)
    {
        final int queue = queues.byName(command.queue());
        if (queue == Slab.NONE)
        {
            return RefusalCode.QUEUE_UNKNOWN;
        }
        final RangeTable ranges = queues.load(queue).ranges;
        if (ranges.isMoving() || command.epoch() != ranges.epoch())
        {
            return RefusalCode.QUEUE_CHANGED;
        }
        final RefusalCode refusal = switch (command.action())
        {
            case SPLIT -> split(queue, ranges, command.point());
            case REPLACE -> replace(ranges, command.nodeId(), command.byNodeId());
            case AGREE_TO_MERGE, REFUSE_TO_MERGE -> agree(ranges, from, command.action() == RangeAction.AGREE_TO_MERGE);
            case SBE_UNKNOWN, NULL_VAL -> RefusalCode.FRAME_MALFORMED;
        };
        if (refusal == RefusalCode.NONE)
        {
            queues.save(queue);
        }
        return refusal;
    }

    private RefusalCode split(final int queue, final RangeTable ranges, final long point)
    {
        final int nodeId = freeNode(queue, ranges);
        if (nodeId == 0 || !ranges.maySplit(point))
        {
            return nodeId == 0 ? RefusalCode.MATCH_NODES_FULL : RefusalCode.RANGE_IMPOSSIBLE;
        }
        ranges.split(point, nodeId);
        return RefusalCode.NONE;
    }

    private RefusalCode replace(final RangeTable ranges, final int nodeId, final int byNodeId)
    {
        if (nodeId == byNodeId || !isAvailable(nodes.byId(byNodeId)))
        {
            return RefusalCode.MATCH_NODES_FULL;
        }
        if (ranges.has(nodeId))
        {
            ranges.replace(nodeId, byNodeId);
        }
        return RefusalCode.NONE;
    }

    private static RefusalCode agree(final RangeTable ranges, final Node from, final boolean agrees)
    {
        ranges.agreeToMerge(from.nodeId(), agrees && isAvailable(from));
        return RefusalCode.NONE;
    }

    void on(final Node from, final ReadQueueDecoder command)
    {
        queues.sendDefinition(from, command.queue());
    }

    /** Gives the ranges of a lost node to others, in the same entry of the log. */
    void onNodeLost(final Node lost)
    {
        for (int queue = queues.next(0); queue != Slab.NONE; queue = queues.next(queue + 1))
        {
            final RangeTable ranges = queues.load(queue).ranges;
            if (ranges.has(lost.nodeId()))
            {
                ranges.takeOver(lost.nodeId(), successorOf(queue, ranges, lost.nodeId()));
                queues.save(queue);
            }
        }
    }

    /** Continues moves, and finds owners for the ranges of draining nodes and of none. */
    void tick()
    {
        queues.publishTimeIfDue();
        for (int queue = queues.next(0); queue != Slab.NONE; queue = queues.next(queue + 1))
        {
            final RangeTable ranges = queues.load(queue).ranges;
            final long epoch = ranges.epoch();
            assignOwner(queue, ranges);
            if (ranges.isMoving() && queues.isStepDue(queue))
            {
                ranges.step();
            }
            for (int range = 0; range < ranges.current().count() && !ranges.isMoving(); range++)
            {
                final int owner = ranges.current().nodeId(range);
                final int successor = isAvailable(nodes.byId(owner)) ? 0 : successorOf(queue, ranges, owner);
                if (successor != 0)
                {
                    ranges.replace(owner, successor);
                }
            }
            if (ranges.epoch() != epoch)
            {
                queues.save(queue);
            }
        }
    }

    private void assignOwner(final int queue, final RangeTable ranges)
    {
        final int successor = ranges.has(0) ? successorOf(queue, ranges, 0) : 0;
        if (successor != 0)
        {
            ranges.takeOver(0, successor);
        }
    }

    /** Returns a node without a range of this queue, or else the nearest neighbour, or else 0. */
    private int successorOf(final int queue, final RangeTable ranges, final int nodeId)
    {
        final int free = freeNode(queue, ranges);
        int neighbour = 0;
        boolean isPassed = false;
        for (int range = 0; range < ranges.current().count() && !(isPassed && neighbour != 0); range++)
        {
            final int owner = ranges.current().nodeId(range);
            isPassed |= owner == nodeId;
            neighbour = isAvailable(nodes.byId(owner)) ? owner : neighbour;
        }
        return free != 0 ? free : neighbour;
    }

    /** Selects by rendezvous hashing, which spreads the queues over the nodes. */
    private int freeNode(final int queue, final RangeTable ranges)
    {
        int best = 0;
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (isAvailable(node) && !ranges.current().has(node.nodeId()) &&
                (best == 0 || Hash64.of(queue, node.nodeId()) > Hash64.of(queue, best)))
            {
                best = node.nodeId();
            }
        }
        return best;
    }

    private static boolean isAvailable(final Node node)
    {
        return node != null && runsQueues(node) && node.isUp() && !node.isDraining();
    }

    /** True if nodes of this kind own ranges of queues, and make matches. */
    static boolean runsQueues(final Node node)
    {
        return switch (node.kind())
        {
            case MATCH -> true;
            case SESSION, GAME, WORLD, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }
}
