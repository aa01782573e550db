package io.muster.master.engine.standby;

import io.muster.codecs.Capability;
import io.muster.codecs.InstanceMissingDecoder;
import io.muster.codecs.MakeDurableDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.suspension.Suspensions;

import java.util.function.IntConsumer;

/**
 * Keeps the instances of a game node across its restart, if the node has them on its disk.
 * <pre>
 *   stop:   SuspendNode ──► SaveInstances
 *   start:  RegisterNode ──► InstancesKept ──► InstanceMissing, ResumeInstances ──► TakeOver, InstancesResumed
 * </pre>
 * The stop is optional: a killed node, and one that has reached no master, start in the same way. The node is suspended
 * until its games resume, so all its instances wait, and none needs a mark of its own.
 */
public final class SavedGames
{
    /** A node keeps the commands of a durable instance until it learns that they are applied. */
    private static final int COMMANDS_PER_REPORT = 64;

    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final ClusterSettings settings;
    private final DurableDirectory durables;
    private final SavedGameEvents events;
    private final Standbys standbys;
    private final SeatAssigner seats;
    private final Suspensions suspensions;
    private final LogClock clock;
    private final IntConsumer resume = this::resume;
    private final IntConsumer findDurable = this::findDurable;
    private boolean hasFoundDurable;

    SavedGames(
        final Directories directories,
        final DurableDirectory durables,
        final SavedGameEvents events,
        final Standbys standbys,
        final SeatAssigner seats,
        final Suspensions suspensions,
        final LogClock clock)
    {
        nodes = directories.nodes();
        instances = directories.instances();
        settings = directories.settings();
        this.durables = durables;
        this.events = events;
        this.standbys = standbys;
        this.seats = seats;
        this.suspensions = suspensions;
        this.clock = clock;
    }

    /** Handles SuspendNode. */
    public void onSuspend(final Node from)
    {
        suspensions.setStopped(from, true);
        standbys.endPairsOf(from);
        events.saveInstances(from);
    }

    /** @param commandSeq the last applied command of the incarnation that has saved the games. */
    public void on(final Node from, final RegisterNodeDecoder command, final long commandSeq)
    {
        if (from.isResuming())
        {
            suspensions.setStopped(from, true);
            events.instancesKept(from, commandSeq);
        }
        else if (from.kind() == NodeKind.GAME && command.savedIncarnation() > 0)
        {
            events.instancesResumed(from);
        }
    }

    public void on(final Node from, final InstanceMissingDecoder command)
    {
        final int instance = instanceOf(from, command.instanceId());
        if (instance != InstanceDirectory.NONE)
        {
            standbys.onPrimaryLost(instance);
        }
    }

    /** Handles ResumeInstances. From now on the saved games of the earlier incarnation are out of date. */
    public void onResume(final Node from)
    {
        if (from.isResuming())
        {
            from.setSavedIncarnation(0);
            suspensions.setStopped(from, false);
            instances.visitOnNode(from, resume);
            standbys.onResumed(from);
        }
        events.instancesResumed(from);
    }

    private void resume(final int instance)
    {
        if (instances.isRunning(instance))
        {
            standbys.resume(instance, durables.commandCount(instance));
        }
        else
        {
            seats.closeLost(instance);
        }
    }

    public void on(final Node from, final MakeDurableDecoder command)
    {
        final int instance = instanceOf(from, command.instanceId());
        if (instance == InstanceDirectory.NONE)
        {
            events.durableCounted(from, command.instanceId(), 0, true);
        }
        else
        {
            durables.add(instance, command.instanceId());
        }
    }

    /** Counts a command that a node would repeat from its disk. */
    public void count(final Node from, final long instanceId)
    {
        final int instance = durables.isEmpty() ? InstanceDirectory.NONE : instanceOf(from, instanceId);
        if (durables.contains(instance) && durables.count(instance) % COMMANDS_PER_REPORT == 0)
        {
            events.durableCounted(from, instanceId, durables.commandCount(instance), false);
        }
    }

    /** Refuses all games that were saved before a restore. */
    public void onRestore()
    {
        final boolean hasSavedGames = settings.level().has(Capability.SAVED_GAMES);
        for (Node node = nodes.first(); node != null && hasSavedGames; node = nodes.next(node))
        {
            if (node.kind() == NodeKind.GAME)
            {
                node.setSavedIncarnation(Node.RESTORED);
            }
        }
    }

    void onInstanceClosed(final int instance)
    {
        if (durables.remove(instance))
        {
            events.durableCounted(nodes.byId(instances.nodeId(instance)), instances.id(instance), 0, true);
        }
    }

    /** Stops the reclaim time of saved games while no game node serves, since their players can play nothing else. */
    void tick()
    {
        final long expiredMs = clock.nowMs() - settings.inForce().leaseMs();
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.isSuspended() && node.lastContactMs() < expiredMs && !isAnyGameNodeServing() && hasSaved(node))
            {
                node.setLastContact(expiredMs);
            }
        }
    }

    private boolean isAnyGameNodeServing()
    {
        Node node = nodes.first();
        while (node != null && (node.kind() != NodeKind.GAME || !node.isUp() || node.isSuspended()))
        {
            node = nodes.next(node);
        }
        return node != null;
    }

    private boolean hasSaved(final Node node)
    {
        hasFoundDurable = false;
        if (!node.isStopped() && !durables.isEmpty())
        {
            instances.visitOnNode(node, findDurable);
        }
        return node.isStopped() || hasFoundDurable;
    }

    private void findDurable(final int instance)
    {
        hasFoundDurable |= durables.contains(instance);
    }

    private int instanceOf(final Node from, final long instanceId)
    {
        final int instance = instances.byId(instanceId);
        return instance != InstanceDirectory.NONE && instances.nodeId(instance) == from.nodeId() ?
            instance : InstanceDirectory.NONE;
    }
}
