package io.muster.master.engine.suspension;

import io.muster.codecs.BooleanType;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeSuspendedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.RegionDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;

import java.util.function.IntConsumer;

/**
 * Keeps the instances of a silent game node for the reclaim time.
 * <p>
 * A suspended node stays up, with its incarnation and its link. What changes meanwhile waits as events in its outbox,
 * and as commands in the node. So the ordinary exchange of both reconciles seats and instances when the node is back.
 * <p>
 * A region in which all nodes are silent is probably cut off, and still playing. All of its nodes are suspended, also
 * idle game nodes and session nodes. The users of such a session node stay attached, so no grace time runs. A ban or a
 * login elsewhere takes effect at once, and waits in the outbox like any other change.
 */
public final class Suspensions implements Feature
{
    /** The pause of a node whose commands wait for its region. */
    public static final int RETRY_MS = 200;

    private static final long UNTIL_NEXT_COMMAND = -1;

    private final NodeSuspendedEncoder nodeSuspended = new NodeSuspendedEncoder();
    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final UserDirectory users;
    private final RegionDirectory regions;
    private final ClusterSettings settings;
    private final OutboxWriter outboxes;
    private final LogClock clock;
    private final IntConsumer withdrawOffers;

    public Suspensions(
        final Directories directories, final OutboxWriter outboxes, final SeatAssigner seats, final LogClock clock)
    {
        nodes = directories.nodes();
        instances = directories.instances();
        users = directories.users();
        regions = directories.regions();
        settings = directories.settings();
        this.outboxes = outboxes;
        this.clock = clock;
        withdrawOffers = seats::withdrawOffers;
    }

    /**
     * Handles a node that is up and whose lease has expired. Returns false if the node must be declared down. A node
     * stays suspended when its last player leaves, since it may still hold scores and results.
     */
    public boolean keep(final Node node)
    {
        final EngineSettings times = settings.inForce();
        final boolean isKept = (isCutOff(node) ||
            node.kind() == NodeKind.GAME && (node.load() > 0 || node.isSuspended() && !node.isSuspected())) &&
            settings.level().inForce() >= FeatureLevel.SURVIVAL &&
            clock.nowMs() - node.lastContactMs() < times.leaseMs() + times.reclaimMs();
        if (isKept)
        {
            suspend(node);
            regions.setHeldUntilMs(node, node.isStopped() ? 0 : UNTIL_NEXT_COMMAND);
        }
        return isKept;
    }

    /** The nodes of a region do not return at the same moment, so each has two leases after the first. */
    private boolean isCutOff(final Node node)
    {
        return regions.wasSilentAfter(node, clock.nowMs() - 2 * settings.inForce().leaseMs());
    }

    @Override
    public void tick()
    {
        regions.noteSilence(clock.nowMs() - settings.inForce().leaseMs() / 2, clock.nowMs());
    }

    /**
     * True if the commands of a node that is back must wait, for at most a lease.
     * <p>
     * The nodes of a region return one by one. A transfer that a game has requested during the cut would be refused
     * while its nodes are suspended, and a new room would start in another region. So game nodes resume first, then
     * session nodes apply their commands and resume, and the commands of game nodes come last.
     */
    public boolean holdsCommands(final Node from)
    {
        if (regions.heldUntilMs(from) == UNTIL_NEXT_COMMAND)
        {
            regions.setHeldUntilMs(from, clock.nowMs() + settings.inForce().leaseMs());
        }
        final boolean mayWait = clock.nowMs() < regions.heldUntilMs(from);
        for (Node node = mayWait ? nodes.first() : null; node != null; node = nodes.next(node))
        {
            if (node.isSuspended() && !node.isStopped() && regions.of(node) == regions.of(from) &&
                (node.kind() == NodeKind.GAME || from.kind() == NodeKind.GAME))
            {
                return true;
            }
        }
        return false;
    }

    /** Suspends a node before its lease expires, since a standby has taken over from it. */
    public void suspect(final Node node)
    {
        node.suspect(clock.nowMs());
        suspend(node);
    }

    /** Suspends a node that saves or resumes its games, or ends that suspension. */
    public void setStopped(final Node node, final boolean isStopped)
    {
        node.setStopped(isStopped);
        if (isStopped)
        {
            suspend(node);
        }
        else
        {
            resume(node);
        }
    }

    private void suspend(final Node node)
    {
        if (!node.isSuspended())
        {
            publish(node, true);
            instances.visitOnNode(node, withdrawOffers);
        }
    }

    /** Handles a node whose lease is valid. */
    public void resume(final Node node)
    {
        if (node.kind() == NodeKind.GAME)
        {
            onBack(node);
        }
    }

    /** Ends a suspension. A session node is back only when all its commands from that time are applied. */
    public void onBack(final Node node)
    {
        if (node.isSuspended() && !node.isSuspected())
        {
            publish(node, false);
        }
    }

    @Override
    public void onNodeRegistered(final Node registered)
    {
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.isSuspended() && registered.kind() == NodeKind.SESSION)
            {
                outboxes.send(registered, encode(node));
            }
        }
    }

    /** The users of a suspended session node whose outbox is full still get the time of a suspension to return. */
    @Override
    public void onNodeLost(final Node lost)
    {
        if (lost.kind() == NodeKind.SESSION && lost.isOverflowed() && isCutOff(lost))
        {
            users.restartGrace(clock.nowMs() + settings.inForce().reclaimMs());
        }
    }

    private void publish(final Node node, final boolean isSuspended)
    {
        node.setSuspended(isSuspended);
        instances.updateOpen(node);
        outboxes.sendToAll(nodes, NodeKind.SESSION, encode(node));
    }

    private int encode(final Node node)
    {
        return nodeSuspended.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .nodeId(node.nodeId())
            .isSuspended(node.isSuspended() ? BooleanType.TRUE : BooleanType.FALSE)
            .limit();
    }
}
