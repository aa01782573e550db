package io.muster.failover.simulation.model;

import io.muster.codecs.DeadlineAction;
import io.muster.codecs.NodeDrainingEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.SeatReason;
import io.muster.failover.simulation.event.EventFields;
import io.muster.failover.simulation.model.ModelOperations.ModelOperation;

import java.util.ArrayList;
import java.util.List;

/** Drains of nodes in the model. */
final class ModelDrains
{
    private static final long GONE_MS = 15_000;
    private static final long STOP_MS = 30_000;
    private static final long SAME_PROCESS_MAX = 1_000;

    private final MasterModel model;
    private final ModelUsers users;
    private final ModelOperations operations;

    ModelDrains(final MasterModel model, final ModelUsers users, final ModelOperations operations)
    {
        this.model = model;
        this.users = users;
        this.operations = operations;
    }

    /** True if other nodes can take over. */
    boolean isPossible(final int nodeId, final boolean isForced)
    {
        final ModelNode node = model.nodes.get(nodeId);
        if (node == null || !node.isUp)
        {
            return false;
        }
        if (node.kind == NodeKind.GAME)
        {
            return isForced || node.games.keySet().stream().allMatch((game) ->
                targetsOf(node).stream().anyMatch((other) -> other.games.containsKey(game)));
        }
        if (node.kind == NodeKind.WORLD)
        {
            return isForced || !node.hasStore || node.isDraining() ||
                targetsOf(node).stream().anyMatch((other) -> other.hasStore);
        }
        return targetsOf(node).isEmpty() ? isForced : roomFor(node, targetsOf(node)) >= node.load();
    }

    /** Nodes that are drained too need their share. */
    private int roomFor(final ModelNode node, final List<ModelNode> targets)
    {
        final int needed = others(node).stream().filter(ModelNode::isDraining).mapToInt(ModelNode::load).sum();
        return Math.max(0, targets.stream().mapToInt(ModelDrains::roomOf).sum() - needed);
    }

    private List<ModelNode> preferredTargetsOf(final ModelNode node)
    {
        final List<ModelNode> rolled = targetsOf(node).stream().filter(operations::isRolled).toList();
        return roomFor(node, rolled) >= Math.max(1, node.load()) ? rolled : targetsOf(node);
    }

    private List<ModelNode> others(final ModelNode node)
    {
        return model.nodes.values().stream()
            .filter((other) -> other != node && other.isUp && other.kind == node.kind).toList();
    }

    private List<ModelNode> targetsOf(final ModelNode node)
    {
        return others(node).stream().filter((other) -> !other.isDraining()).toList();
    }

    private static int roomOf(final ModelNode node)
    {
        return Math.max(0, node.capacity - node.load());
    }

    void begin(final ModelOperation operation, final boolean allowsJoins, final boolean isKept)
    {
        final ModelNode node = model.nodes.get((int)operation.target);
        node.drain(operation.id, allowsJoins, isKept);
        publish(node, operation.spreadMs);
    }

    /** Notifies the node, and the session nodes if it is one of them. */
    private void publish(final ModelNode node, final int spreadMs)
    {
        for (final ModelNode other : model.nodes.values())
        {
            if (other == node || node.kind == NodeKind.SESSION && other.kind == NodeKind.SESSION)
            {
                send(other, node, spreadMs);
            }
        }
    }

    private void send(final ModelNode receiver, final ModelNode node, final int spreadMs)
    {
        final boolean movesPlayers = receiver == node && node.isDraining() && node.kind == NodeKind.SESSION;
        final List<ModelNode> targets = movesPlayers ? preferredTargetsOf(node) : List.of();
        final long[] fields = new long[3 + 2 * targets.size()];
        fields[0] = node.id;
        fields[1] = spreadMs;
        fields[2] = node.isDraining() ? 1 : 0;
        for (int i = 0; i < targets.size(); i++)
        {
            fields[3 + 2 * i] = targets.get(i).id;
            fields[4 + 2 * i] = roomOf(targets.get(i));
        }
        model.events.send(receiver, EventFields.of(NodeDrainingEncoder.TEMPLATE_ID, fields),
            NodeDrainingEncoder.TargetsEncoder.HEADER_SIZE +
                targets.size() * NodeDrainingEncoder.TargetsEncoder.sbeBlockLength());
    }

    /** Handles a new incarnation before its registration: the restart of a drained node ends the drain. */
    void onRegister(final ModelNode node, final long incarnation)
    {
        if (node.isDraining())
        {
            final boolean isSameProcess =
                incarnation > node.incarnation && incarnation - node.incarnation < SAME_PROCESS_MAX;
            final boolean isStillDrained =
                operations.find(node.drainId).isActive() || isSameProcess || node.isDrainKept;
            node.drain(isStillDrained ? node.drainId : 0, node.allowsJoins, node.isDrainKept);
        }
    }

    /** Handles a registration, after NodeUp. */
    void onRegistered(final ModelNode registered, final long timestampMs)
    {
        if (registered.kind == NodeKind.SESSION)
        {
            others(registered).stream().filter(ModelNode::isDraining).forEach((node) -> send(registered, node, 0));
        }
        if (registered.isDraining())
        {
            final ModelOperation operation = operations.find(registered.drainId);
            final long leftMs = operation.spreadMs - (timestampMs - operation.beganMs);
            publish(registered, (int)Math.max(0, Math.min(operation.spreadMs, leftMs)));
        }
    }

    /** True if a node takes nobody because of this drain, which may have ended. */
    boolean isClosedBy(final ModelOperation operation)
    {
        return model.nodes.values().stream().anyMatch((node) -> node.drainId == operation.id);
    }

    void cancel(final ModelOperation operation)
    {
        if (isClosedBy(operation))
        {
            final ModelNode node = model.nodes.get((int)operation.target);
            node.drain(0, false, false);
            publish(node, 0);
        }
    }

    /** Ends a drain if its node is empty or gone. A user that was moved is on no node until it is connected again. */
    void update(final ModelOperation operation)
    {
        final ModelNode node = model.nodes.get((int)operation.target);
        if (node.drainId != operation.id || !node.isUp && model.nowMs - node.lastContactMs >= GONE_MS)
        {
            operations.become(operation, OperationState.FAILED);
        }
        else if (node.isUp && node.drainLeft == 0 &&
            (model.followed == null ? node.load() == 0 : model.followed.isDone(operation.id)) &&
            model.detached.stream().noneMatch((user) -> user.movedBy == operation.id))
        {
            operations.become(operation, OperationState.DONE);
        }
    }

    /** Returns false if the node has some more time, in which it must lose the rest. */
    boolean onDeadline(final ModelOperation operation)
    {
        if (operation.atDeadline == DeadlineAction.CANCEL)
        {
            cancel(operation);
        }
        if (operation.atDeadline != DeadlineAction.STOP)
        {
            return true;
        }
        operation.atDeadline = DeadlineAction.KEEP;
        operation.deadlineMs = model.nowMs + STOP_MS;
        operation.spreadMs = 0;
        final ModelNode node = model.nodes.get((int)operation.target);
        if (node.kind == NodeKind.SESSION)
        {
            send(node, node, 0);
        }
        for (final ModelInstance instance : new ArrayList<>(node.instances.values()))
        {
            users.end(instance, SeatReason.NODE_DRAINED, 0);
        }
        return false;
    }
}
