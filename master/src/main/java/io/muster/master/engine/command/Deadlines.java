package io.muster.master.engine.command;

import io.muster.codecs.Capability;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.feature.SeatFeature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.suspension.Suspensions;

import java.util.function.IntConsumer;

/** Applies everything that is due at a tick, in a fixed order: leases, grace times and start timeouts. */
public final class Deadlines implements SeatFeature
{
    private static final int CROWD_USERS = 1_000;
    private static final long CROWD_MS = 5_000;
    private static final long CROWD_MAX_MS = 60_000;

    private final Directories directories;
    private final NodeCommands nodeCommands;
    private final Suspensions suspensions;
    private final LogClock clock;
    private final ClusterSettings settings;
    private final GraceTimes graceTimes;
    private final IntConsumer abandon;

    public Deadlines(
        final Directories directories,
        final NodeCommands nodeCommands,
        final Suspensions suspensions,
        final UserCommands userCommands,
        final SeatAssigner seats,
        final GameEvents gameEvents,
        final LogClock clock)
    {
        this.directories = directories;
        this.nodeCommands = nodeCommands;
        this.suspensions = suspensions;
        this.clock = clock;
        settings = directories.settings();
        graceTimes = userCommands.graceTimes();
        abandon = (instance) ->
        {
            if (clock.nowMs() - directories.instances().createdMs(instance) >= startTimeoutMsOf(instance))
            {
                gameEvents.stopInstance(instance);
                seats.close(instance, SeatReason.INSTANCE_ENDED, RefusalCode.INSTANCE_NOT_STARTED);
            }
        };
    }

    @Override
    public void tick()
    {
        final long nowMs = clock.nowMs();
        final EngineSettings times = settings.inForce();
        expireLeases(nowMs - times.leaseMs());
        if (!settings.level().has(Capability.KEPT_PLACES) || hasSessionNodeBeside(null))
        {
            graceTimes.expire();
        }
        directories.instances().visitStartingSince(nowMs, abandon);
        nodeCommands.declareOverflowedDown();
    }

    @Override
    public void onSeated(final int user)
    {
        graceTimes.onChanged(user);
    }

    /** No player could return while no session node was up, so each grace time begins again with the first node. */
    @Override
    public void onNodeRegistered(final Node node)
    {
        if (node.kind() == NodeKind.SESSION && settings.level().has(Capability.KEPT_PLACES) &&
            !hasSessionNodeBeside(node))
        {
            directories.users().restartGrace(clock.nowMs() + crowdMs());
        }
    }

    @Override
    public void onNodeLost(final Node node)
    {
        if (node.kind() == NodeKind.SESSION && settings.level().has(Capability.KEPT_PLACES) && crowdMs() > 0)
        {
            directories.users().restartGrace(clock.nowMs() + crowdMs());
        }
    }

    /** The players of a node all return at once, and the last of them must not lose their seats in that queue. */
    private long crowdMs()
    {
        final int returning = directories.users().countDetached() - directories.users().countLapsed();
        return Math.min(CROWD_MAX_MS, returning / CROWD_USERS * CROWD_MS);
    }

    private boolean hasSessionNodeBeside(final Node excluded)
    {
        Node node = directories.nodes().first();
        while (node != null && (node == excluded || node.kind() != NodeKind.SESSION || !node.isUp()))
        {
            node = directories.nodes().next(node);
        }
        return node != null;
    }

    /** Returns the start timeout of the game type in its version or on its node, or the general one. */
    private long startTimeoutMsOf(final int instance)
    {
        final int game = directories.instances().versions().gameOf(instance);
        final long timeoutMs = game == Slab.NONE ?
            offeredTimeoutMsOf(instance) : directories.versions().ofGame(game, VersionDirectory.START_TIMEOUT_MS);
        return timeoutMs == 0 ? settings.inForce().startTimeoutMs() : timeoutMs;
    }

    private long offeredTimeoutMsOf(final int instance)
    {
        final int type = directories.instances().type(instance);
        final Node node = directories.nodes().byId(directories.instances().nodeId(instance));
        final GameOffer offer = node.registration().offerOf(
            directories.gameTypes().head(type), directories.gameTypes().tail(type));
        return offer == null ? 0 : offer.startTimeoutMs();
    }

    /** Suspends silent nodes, or declares them down. After another lease, a node that is down loses its events. */
    private void expireLeases(final long contactMs)
    {
        final NodeDirectory nodes = directories.nodes();
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.lastContactMs() > contactMs)
            {
                suspensions.resume(node);
            }
            else if (!node.isUp())
            {
                node.acknowledge(node.eventSeq());
            }
            else if (!suspensions.keep(node))
            {
                nodeCommands.declareDown(node, RefusalCode.LEASE_EXPIRED);
            }
        }
    }
}
