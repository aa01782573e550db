package io.muster.session.drain;

import io.muster.codecs.BooleanType;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Players;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * Moves the players of this node while it is drained: evenly over the time that the operator chose, and those without a
 * seat first. Each is disconnected only for as long as its reconnect takes. Reports the rest to the master.
 */
public final class NodeDrain implements Feature
{
    private static final long REPORT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    /** Event loops send the last messages and close the sockets within this time. */
    private static final long CLOSE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MOVES_MAX = 256;
    /** Players that are moved at the same time reconnect within this time. */
    private static final int DELAY_MAX_MS = 3_000;

    private final LongArrayList connections = new LongArrayList();
    private final NanoClock clock;
    private final Players players;
    private final PlayerMover mover;
    private final CommandPublisher commands;
    private final long settleNs;
    private boolean isDraining;
    private boolean isMoving;
    private long beginNs;
    private long spreadNs;
    private int next;
    private int reported;
    private long reportedNs;
    private long occupiedNs;

    /** @param settleNs time before the first player is moved. */
    public NodeDrain(
        final NanoClock clock,
        final Players players,
        final PlayerMover mover,
        final CommandPublisher commands,
        final long settleNs)
    {
        this.clock = clock;
        this.players = players;
        this.mover = mover;
        this.commands = commands;
        this.settleNs = settleNs;
    }

    /** True while this node takes no new players. */
    public boolean isDraining()
    {
        return isDraining;
    }

    /** Handles a new registration. The master then reports all drains again. */
    @Override
    public void onRegistered()
    {
        isDraining = false;
    }

    /** Begins or ends the drain of this node; ignores those of other nodes. */
    public void on(final NodeDrainingDecoder event)
    {
        if (event.nodeId() != mover.ownNodeId())
        {
            return;
        }
        final boolean wasDraining = isDraining;
        final long nowNs = clock.nanoTime();
        isDraining = event.isDraining() == BooleanType.TRUE;
        spreadNs = TimeUnit.MILLISECONDS.toNanos(event.spreadMs());
        beginNs = wasDraining ? nowNs : nowNs + settleNs;
        isMoving = false;
        reported = -1;
        occupiedNs = nowNs;
        mover.setTargets(event);
    }

    /** Moves the players that are due, and reports the rest. Called at an interval. */
    @Override
    public void sweep(final long nowNs)
    {
        if (!isDraining)
        {
            return;
        }
        if (nowNs - beginNs >= 0)
        {
            if (!isMoving)
            {
                collect();
                isMoving = true;
            }
            moveDue(nowNs);
        }
        report(nowNs);
    }

    /** Moves a player that has connected since: a load balancer may not have noticed the drain. */
    @Override
    public void sweep(final Player player, final long nowNs)
    {
        if (isDraining && isMoving && player.state() == PlayerState.CONNECTED)
        {
            mover.move(player, 0);
        }
    }

    /** Lists all players, those without a seat first. */
    private void collect()
    {
        connections.clear();
        next = 0;
        players.visitAll((player) -> add(player, false));
        players.visitAll((player) -> add(player, true));
    }

    private void add(final Player player, final boolean hasSeat)
    {
        if (player.seat.instanceId != 0 == hasSeat)
        {
            connections.addLong(player.connectionId());
        }
    }

    private void moveDue(final long nowNs)
    {
        final int count = connections.size();
        final long elapsedNs = nowNs - beginNs;
        final int due = elapsedNs >= spreadNs ? count : (int)(count * ((double)elapsedNs / spreadNs));
        for (int moves = 0; next < due && moves < MOVES_MAX; moves++)
        {
            final Player player = players.byConnection(connections.getLong(next));
            if (player != null)
            {
                mover.move(player, spreadNs == 0 ? next % DELAY_MAX_MS : 0);
            }
            next++;
        }
        if (next == count && elapsedNs >= spreadNs && players.connections() > 0)
        {
            collect(); // Those that have logged in since.
        }
    }

    /** Reports 0 only when load balancers have noticed the drain and the sockets are closed. */
    private void report(final long nowNs)
    {
        final int left = players.connections();
        occupiedNs = left > 0 ? nowNs : occupiedNs;
        if (left != reported && nowNs - reportedNs >= REPORT_INTERVAL_NS && commands.isRegistered() &&
            (left > 0 || isMoving && nowNs - occupiedNs >= CLOSE_NS))
        {
            reported = left;
            reportedNs = nowNs;
            commands.reportDrain(left);
        }
    }
}
