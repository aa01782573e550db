package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DeadlineAction;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.event.DrainTargets;
import io.muster.master.engine.event.NodeEvents;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Slab;

import java.util.function.IntConsumer;

/**
 * The drains of nodes. A draining node takes no new players or instances. A session node moves its players to others; a
 * game node waits until its instances end.
 * <p>
 * A drain is done when the node has reported that it is empty, the log has no user or instance on it, and each moved
 * user is connected again or lost. The node remains closed until it restarts or the drain is cancelled.
 */
public final class NodeDrains
{
    /** Longest time over which players are moved, in milliseconds. */
    static final int SPREAD_MS_MAX = 3_600_000;
    /** A process that registers again has the next incarnation; one that was restarted has its start time. */
    private static final long SAME_PROCESS_MAX = 1_000;
    /** A node that is down for this time does not come back by itself. */
    private static final long GONE_MS = 15_000;
    /** The time that a node has to disconnect the rest of its players, or to end the rest of its instances. */
    private static final long STOP_MS = 30_000;

    private final Directories directories;
    private final OperationDirectory operations;
    private final Slab slab;
    private final NodeEvents events;
    private final LogClock clock;
    private final IntConsumer closeInstance;
    private final DrainRules rules;
    private final Features features;

    /** @param closeInstance ends the game of an instance, which frees its seats. */
    public NodeDrains(
        final Directories directories,
        final OperationDirectory operations,
        final NodeEvents events,
        final LogClock clock,
        final Features features,
        final IntConsumer closeInstance)
    {
        this.features = features;
        this.directories = directories;
        this.operations = operations;
        this.events = events;
        this.clock = clock;
        this.closeInstance = closeInstance;
        slab = operations.slab();
        rules = new DrainRules(directories.nodes());
    }

    /** Returns the reason for which a request for a drain is refused, or NONE. */
    RefusalCode refusalOf(final BeginOperationDecoder request)
    {
        return rules.refusalOf(directories.nodes().byId((int)request.target()),
            request.isForced() == BooleanType.TRUE);
    }

    /** Records both numbers of a refusal: the players that the other nodes can take, and those of the node. */
    void recordRoom(final int operation)
    {
        final Node node = nodeOf(operation);
        slab.put(operation, OperationDirectory.DONE, rules.room());
        slab.put(operation, OperationDirectory.TOTAL, node == null ? 0 : node.load());
    }

    /** Begins a drain that was not refused. */
    void begin(final int operation, final boolean movesInstances)
    {
        final Node node = nodeOf(operation);
        node.setMovesInstances(movesInstances && node.kind() == NodeKind.GAME);
        slab.put(operation, OperationDirectory.TOTAL, node.load());
        node.beginDrain(slab.get(operation, OperationDirectory.ID),
            slab.get(operation, OperationDirectory.ALLOWS_JOINS) == 1,
            slab.get(operation, OperationDirectory.IS_KEPT) == 1);
        publish(node, (int)slab.get(operation, OperationDirectory.SPREAD_MS));
        features.onDrainChanged(node);
    }

    /** Notifies the node, and the session nodes if it is one of them. */
    private void publish(final Node node, final int spreadMs)
    {
        if (!movesPlayers(node))
        {
            directories.instances().updateOpen(node);
        }
        for (Node other = directories.nodes().first(); other != null; other = directories.nodes().next(other))
        {
            if (other == node || sharesPlayers(node, other))
            {
                send(other, node, spreadMs);
            }
        }
    }

    private void send(final Node receiver, final Node node, final int spreadMs)
    {
        final boolean needsTargets = receiver == node && node.isDraining() && movesPlayers(node);
        events.nodeDraining(receiver, node, spreadMs,
            needsTargets ? rules.targetsOf(node, operations.rollBeganMs()) : DrainTargets.NONE);
    }

    /** Announces the drain of a node that has just registered, and notifies a session node of the other drains. */
    public void onRegistered(final Node registered)
    {
        for (Node node = directories.nodes().first(); node != null; node = directories.nodes().next(node))
        {
            if (node != registered && node.isDraining() && node.isUp() && sharesPlayers(registered, node))
            {
                send(registered, node, 0);
            }
        }
        if (registered.isDraining())
        {
            publish(registered, spreadLeftMs(operations.find(registered.drainId())));
        }
    }

    /** The record of an earlier drain may have been replaced. */
    private int spreadLeftMs(final int operation)
    {
        if (operation == Slab.NONE)
        {
            return 0;
        }
        final long spreadMs = slab.get(operation, OperationDirectory.SPREAD_MS);
        final long elapsedMs = clock.timestampMs() - slab.get(operation, OperationDirectory.BEGAN_MS);
        return (int)Math.max(0, Math.min(spreadMs, spreadMs - elapsedMs));
    }

    /** Handles a new incarnation of a node. The restart of a node that was drained ends the drain. */
    public void onRegister(final Node node, final long incarnation)
    {
        final int operation = operations.find(node.drainId());
        final boolean isRunning = operation != Slab.NONE && operations.isActive(operation);
        final boolean isSameProcess =
            incarnation > node.incarnation() && incarnation - node.incarnation() < SAME_PROCESS_MAX;
        if (node.isDraining() && !isRunning && !isSameProcess && !node.isDrainKept())
        {
            node.endDrain();
        }
        else if (node.isDraining())
        {
            node.beginDrain(node.drainId(), node.isOpen(), node.isDrainKept()); // It reports its rest again.
        }
    }

    /** Handles a node that deregisters, before its instances are closed. */
    public void onStop(final Node node)
    {
        if (node.kind() == NodeKind.GAME)
        {
            operations.games().onStop(node);
        }
    }

    /** Lets a node take new players and instances again. Those that were moved stay where they are. */
    void cancel(final int operation)
    {
        final Node node = nodeOf(operation);
        if (isDrainedBy(node, operation))
        {
            node.endDrain();
            publish(node, 0);
            features.onDrainChanged(node);
        }
    }

    /** True if the drain has ended, but the node still takes nobody because of it. */
    boolean isClosed(final int operation)
    {
        return isDrainedBy(nodeOf(operation), operation);
    }

    private boolean isDrainedBy(final Node node, final int operation)
    {
        return node != null && node.isDraining() && node.drainId() == slab.get(operation, OperationDirectory.ID);
    }

    /** Updates the progress of a running drain, and ends it when the node is empty or gone. */
    void update(final int operation)
    {
        final Node node = nodeOf(operation);
        if (!isDrainedBy(node, operation) || !node.isUp() && clock.nowMs() - node.lastContactMs() >= GONE_MS)
        {
            operations.end(operation, OperationState.FAILED, RefusalCode.NODE_STOPPED, clock.timestampMs());
            return;
        }
        final long left = Math.max(node.load(), Math.max(0, node.drainLeft()));
        final long total = Math.max(left, slab.get(operation, OperationDirectory.TOTAL));
        slab.put(operation, OperationDirectory.TOTAL, total);
        slab.put(operation, OperationDirectory.DONE, total - left);
        if (node.isUp() && node.drainLeft() == 0 && node.load() == 0 &&
            slab.get(operation, OperationDirectory.AWAY) == 0)
        {
            operations.end(operation, OperationState.DONE, RefusalCode.NONE, clock.timestampMs());
        }
    }

    /** Handles the deadline of a running drain. Returns false if the drain continues for a moment. */
    boolean onDeadline(final int operation)
    {
        final Node node = nodeOf(operation);
        switch (DeadlineAction.get((short)slab.get(operation, OperationDirectory.AT_DEADLINE)))
        {
            case CANCEL -> cancel(operation);
            case STOP ->
            {
                slab.put(operation, OperationDirectory.AT_DEADLINE, DeadlineAction.KEEP.value());
                slab.put(operation, OperationDirectory.DEADLINE_MS, clock.nowMs() + STOP_MS);
                slab.put(operation, OperationDirectory.SPREAD_MS, 0);
                stop(node);
                return false;
            }
            default ->
            {
                // The node keeps what it has, and takes nobody.
            }
        }
        return true;
    }

    private void stop(final Node node)
    {
        if (movesPlayers(node))
        {
            send(node, node, 0);
        }
        else
        {
            directories.instances().visitOnNode(node, closeInstance);
        }
    }

    /** True if each node can take the players of the other, and is therefore notified of its drains. */
    private static boolean sharesPlayers(final Node node, final Node other)
    {
        return movesPlayers(node) && movesPlayers(other);
    }

    /** True if a drain moves the node's players to other nodes of its kind. */
    private static boolean movesPlayers(final Node node)
    {
        return switch (node.kind())
        {
            case SESSION -> true;
            case GAME, MATCH, WORLD, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }

    private Node nodeOf(final int operation)
    {
        return directories.nodes().byId((int)slab.get(operation, OperationDirectory.TARGET));
    }
}
