package io.muster.failover.simulation.operation;

import io.muster.codecs.OperationState;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelOperations;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.scan.EngineScan;
import io.muster.failover.simulation.scan.OperationRow;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Invariants of operations.
 * <ul>
 * <li><b>OneLock</b>: one operation at a time changes the cluster, and one each node, besides its steps.</li>
 * <li><b>OperationEndsOnce</b>: an operation that has ended never changes again, and a cancelled one does not wait for
 * another executor.</li>
 * <li><b>DrainedMeansEmpty</b>: when the drain of a node is done, it has no players or instances, and each player that
 * was moved is connected again or has left.</li>
 * <li><b>FeatureLevelNeverAhead</b>: every node that is up supports the feature level of the cluster.</li>
 * <li><b>OperationsMatchModel</b>: each operation has the state that it has in the model.</li>
 * </ul>
 */
public final class OperationChecks
{
    /** Names of the invariants. */
    public static final List<String> NAMES =
        List.of("OneLock", "OperationEndsOnce", "DrainedMeansEmpty", "FeatureLevelNeverAhead", "OperationsMatchModel");

    private static final int TICKS = 16;

    private final Map<Long, OperationRow> ended = new HashMap<>();

    /**
     * Checks the state after a message about operations, and after ticks: each during a drain, else some.
     *
     * @param replica has applied the entry, as has another one with the same result.
     * @param model   of the master after the entry.
     * @throws InvariantViolation if one of them does not hold.
     */
    public void check(
        final SimulatedReplica replica, final LogEntry entry, final MasterModel model, final List<SimulatedNode> nodes)
    {
        checkLevel(replica, entry, model);
        final boolean isDue = entry.kind() == LogEntry.LogEntryKind.TICK ?
            entry.index() % TICKS == 0 || model.operations().wasAnyDraining() :
            entry.kind() == LogEntry.LogEntryKind.BATCH && ModelOperations.isOne(entry.payload());
        if (isDue && replica.applied() == entry && !replica.isLatestCorrupted())
        {
            final List<OperationRow> operations = new EngineScan(replica.engine()).operations();
            checkLocks(operations, entry);
            for (final OperationRow operation : operations)
            {
                checkEnd(operation, entry);
                checkDrained(operation, entry, model.operations(), nodes);
                compare(operation, entry, model.operations());
                if (!operation.isActive())
                {
                    ended.put(operation.id(), operation);
                }
            }
        }
    }

    private static void checkLevel(final SimulatedReplica replica, final LogEntry entry, final MasterModel model)
    {
        final int level = replica.engine().settings().level().inForce();
        if (replica.applied() == entry && level > model.lowestNodeLevel())
        {
            throw new InvariantViolation("FeatureLevelNeverAhead", "after " + entry + " the cluster has level " +
                level + ", but a node supports only " + model.lowestNodeLevel());
        }
    }

    private static void checkLocks(final List<OperationRow> operations, final LogEntry entry)
    {
        final Map<String, OperationRow> holders = new HashMap<>();
        for (final OperationRow operation : operations)
        {
            final OperationRow other = operation.isActive() && !operation.lock().isEmpty() ?
                holders.put(operation.lock(), operation) : null;
            if (other != null && operation.partOf() != other.id() && other.partOf() != operation.id())
            {
                throw new InvariantViolation("OneLock",
                    "after " + entry + " both " + other + " and " + operation + " hold the lock " + operation.lock());
            }
        }
    }

    private void checkEnd(final OperationRow operation, final LogEntry entry)
    {
        final OperationRow before = ended.get(operation.id());
        if (before != null && !before.equals(operation) && !before.isOpenedAgain(operation))
        {
            throw new InvariantViolation("OperationEndsOnce",
                "after " + entry + " the ended " + before + " is " + operation);
        }
        if (operation.isCancelled() && operation.state().equals("paused"))
        {
            throw new InvariantViolation("OperationEndsOnce",
                "after " + entry + " nobody ends the cancelled " + operation);
        }
    }

    /** The rest of a node is in the model. A game node is asked too: it must have ended all instances itself. */
    private void checkDrained(final OperationRow operation, final LogEntry entry, final ModelOperations model,
        final List<SimulatedNode> nodes)
    {
        if (!operation.isDrained() || ended.containsKey(operation.id()))
        {
            return;
        }
        final boolean isEmpty = model.stateOf(operation.id()) == OperationState.DONE;
        for (final SimulatedNode node : nodes)
        {
            final boolean isTarget = operation.target().equals("node-" + node.nodeId());
            if (isTarget && (!isEmpty || node instanceof SimulatedGameNode game && node.isUp() && game.instances() > 0))
            {
                throw new InvariantViolation("DrainedMeansEmpty", "after " + entry + " " + operation +
                    " has ended, but the node is not empty: " + node);
            }
        }
    }

    private static void compare(final OperationRow operation, final LogEntry entry, final ModelOperations model)
    {
        final boolean isKnown = operation.id() <= model.count();
        final String expected = isKnown ? model.stateOf(operation.id()).name().toLowerCase(Locale.ROOT) : "unknown";
        if (!isKnown || !expected.equals(operation.state()) ||
            operation.isCancelled() != model.isCancelled(operation.id()))
        {
            throw new InvariantViolation("OperationsMatchModel",
                "after " + entry + " there is " + operation + ", which is " + expected + " in the model");
        }
    }
}
