package io.muster.master.engine.operation;

import io.muster.codecs.Capability;
import io.muster.codecs.GameCountRecordDecoder;
import io.muster.codecs.OperationState;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;

/**
 * Counts the games that an operation ends or moves, and those that finish by themselves while it empties their node. A
 * step counts for its operation too.
 * <p>
 * A saved game may end after its operation, as when its node stays away. So an operation keeps a node from its orderly
 * stop until its last game has resumed or ended.
 */
public final class GameCounts
{
    private static final int NONE = Slab.NONE;
    private static final TableDefinition COUNTS =
        new TableDefinition("game-counts", GameCountRecordDecoder.TEMPLATE_ID, GameCountRecordDecoder.BLOCK_LENGTH)
            .limit(OperationDirectory.OPERATIONS_MAX)
            .neverWarns()
            .recordBytes(128)
            .firstLevel(Capability.SAVED_GAMES.level());
    private static final Field ID = COUNTS.id("id", GameCountRecordDecoder.operationIdEncodingOffset(), Long.BYTES);
    private static final Field NODE = COUNTS.number(
        "node", GameCountRecordDecoder.nodeIdEncodingOffset(), Integer.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field ENDED =
        COUNTS.number("ended", GameCountRecordDecoder.endedEncodingOffset(), Integer.BYTES);
    private static final Field FINISHED =
        COUNTS.number("finished", GameCountRecordDecoder.finishedEncodingOffset(), Integer.BYTES);
    private static final Field MOVED =
        COUNTS.number("moved", GameCountRecordDecoder.movedEncodingOffset(), Integer.BYTES);

    private final OperationDirectory operations;
    private final Table table;
    private final GroupIndex byNode;

    /** @param shown the table of operations, which gets the counts as columns. They are -1 at an earlier level. */
    GameCounts(final Tables tables, final OperationDirectory operations, final Table shown)
    {
        this.operations = operations;
        table = tables.add(COUNTS);
        byNode = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, NODE);
        for (final Field count : List.of(ENDED, FINISHED, MOVED))
        {
            shown.show(ResultColumn.number("games-" + count.name(), Integer.BYTES, (operation, nowMs) ->
                table.slab().isLive(operation) ? table.slab().get(operation, count) : table.isInLevel() ? 0 : -1));
        }
    }

    /** Counts a running instance that is removed. @param reason for which its game was over first. */
    public void onClosed(final Node node, final SeatReason reason)
    {
        if (reason == SeatReason.GAME_NODE_LOST)
        {
            count(stopping(node), ENDED);
        }
        else if (reason != SeatReason.CLOSED_BY_OPERATOR)
        {
            count(emptying(node), reason == SeatReason.NODE_DRAINED ? ENDED : FINISHED);
        }
    }

    /** Counts an instance that another node has taken over. */
    public void onMoved(final Node from)
    {
        count(emptying(from), MOVED);
    }

    /** Handles the orderly stop of a game node. A roll may stop it without a drain, and a supervisor after one. */
    public void onStop(final Node node)
    {
        if (table.isInLevel() && node.load() > 0)
        {
            int operation = emptying(node);
            operation = operation == NONE ? running(0) : operation;
            operation = operation == NONE ? drainOf(node) : operation;
            if (operation != NONE)
            {
                table.put(open(operation), NODE, node.nodeId());
            }
        }
    }

    /** Handles a node that has no saved games any more. */
    public void release(final Node node)
    {
        while (byNode.count(node.nodeId()) > 0)
        {
            table.put(byNode.first(node.nodeId()), NODE, 0);
        }
    }

    /** Handles an operation whose record is removed. */
    void remove(final int operation)
    {
        if (table.slab().isLive(operation))
        {
            table.remove(operation);
        }
    }

    /** Gives an operation the counts that it has in another engine. @param source its slot there. */
    void copy(final int operation, final GameCounts other, final int source)
    {
        if (table.isInLevel() && other.table.slab().isLive(source))
        {
            for (final Field count : List.of(ENDED, FINISHED, MOVED))
            {
                table.slab().put(open(operation), count, other.table.slab().get(source, count));
            }
        }
    }

    /** Returns the operation that stops or drains a node. */
    private int emptying(final Node node)
    {
        final int drain = drainOf(node);
        return drain != NONE && operations.isActive(drain) ? drain : stopping(node);
    }

    /** Returns the operation that stops a node. A node that crashes during a mere drain has none. */
    private int stopping(final Node node)
    {
        if (byNode.count(node.nodeId()) > 0)
        {
            return byNode.first(node.nodeId());
        }
        final int drain = drainOf(node);
        return drain != NONE && operations.isRunning(operations.slab().get(drain, OperationDirectory.PART_OF)) ?
            drain : running(node.nodeId());
    }

    private int drainOf(final Node node)
    {
        return node.isDraining() ? operations.find(node.drainId()) : NONE;
    }

    /** Returns the running stop, restart or replacement of a node; for the id 0 the running roll. */
    private int running(final int nodeId)
    {
        final Slab slab = operations.slab();
        for (int it = operations.first(OperationState.RUNNING); it != NONE; it = operations.next(it))
        {
            final boolean isFound = switch (operations.kindOf(it))
            {
                case ROLL -> nodeId == 0;
                case STOP, RESTART, REPLACE -> slab.get(it, OperationDirectory.TARGET) == nodeId &&
                    slab.get(it, OperationDirectory.TARGET_KIND) == TargetKind.NODE.value();
                default -> false;
            };
            if (isFound)
            {
                return it;
            }
        }
        return NONE;
    }

    private void count(final int operation, final Field count)
    {
        if (operation != NONE && table.isInLevel())
        {
            add(operation, count);
            add(operations.find(operations.slab().get(operation, OperationDirectory.PART_OF)), count);
        }
    }

    private void add(final int operation, final Field count)
    {
        if (operation != NONE)
        {
            open(operation);
            table.slab().put(operation, count, table.slab().get(operation, count) + 1);
        }
    }

    /** A record has the slot of its operation. */
    private int open(final int operation)
    {
        if (!table.slab().isLive(operation))
        {
            table.slab().allocateAt(operation);
            table.slab().put(operation, ID, operations.slab().get(operation, OperationDirectory.ID));
            table.link(operation);
        }
        return operation;
    }
}
