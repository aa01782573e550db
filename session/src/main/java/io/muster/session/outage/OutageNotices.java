package io.muster.session.outage;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeSuspendedDecoder;
import io.muster.codecs.OutagesEncoder;
import io.muster.codecs.SeatWaitsForStoreDecoder;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import io.muster.session.player.Seat;
import io.muster.session.region.OwnRegion;
import io.muster.session.world.WorldNodes;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Sends Outages to a player whenever its outages differ from those that its connection was told last. The comparison is
 * part of the sweep, so it also covers new connections and new seats. Allocates nothing.
 */
public final class OutageNotices implements Feature
{
    /** A game node repeats its report twice a second, or at each tick of a slower game. */
    private static final long REPORT_VALID_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final int GAME_NODE_SILENT = 1;
    private static final int GAME_PAUSED = 2;
    private static final int STORE_AWAY = 4;
    private static final int WORLD_AWAY = 8;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OutagesEncoder outages = new OutagesEncoder();
    private final UnsafeBuffer message =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + OutagesEncoder.BLOCK_LENGTH]);
    private final IntHashSet suspendedNodes = new IntHashSet();
    private final NanoClock clock;
    private final Players players;
    private final PlayerPublisher publisher;
    private final WorldNodes world;
    private final OwnRegion region;

    public OutageNotices(
        final NanoClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final WorldNodes world,
        final OwnRegion region)
    {
        this.region = region;
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
        this.world = world;
    }

    public void on(final NodeSuspendedDecoder event)
    {
        if (event.isSuspended() == BooleanType.TRUE)
        {
            suspendedNodes.add(event.nodeId());
        }
        else
        {
            suspendedNodes.remove(event.nodeId());
        }
    }

    public void on(final SeatWaitsForStoreDecoder packet)
    {
        final Player player = players.byUser(packet.userId());
        if (player != null && player.seat.instanceId == packet.instanceId())
        {
            player.seat.storeOutages = STORE_AWAY | (packet.isPaused() == BooleanType.TRUE ? GAME_PAUSED : 0);
            player.seat.storeOutagesUntilNs = clock.nanoTime() + REPORT_VALID_NS;
        }
    }

    @Override
    public void onRegistered()
    {
        suspendedNodes.clear();
    }

    @Override
    public void onNodeGone(final int nodeId)
    {
        suspendedNodes.remove(nodeId);
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final Seat seat = player.seat;
        final boolean isSilent = suspendedNodes.contains(seat.gameNodeId) || region.isSilent(seat.gameNodeId);
        final int ofSeat = (isSilent ? GAME_NODE_SILENT : 0) |
            (nowNs - seat.storeOutagesUntilNs < 0 ? seat.storeOutages : 0);
        final int present = (seat.isTaken() ? ofSeat : 0) | (world.isAway() || region.isCut() ? WORLD_AWAY : 0);
        if (present != seat.toldOutages && player.state().isLoggedIn())
        {
            seat.toldOutages = present;
            outages.wrapAndApplyHeader(message, 0, header)
                .isGameNodeSilent(flag(present, GAME_NODE_SILENT))
                .isGamePaused(flag(present, GAME_PAUSED))
                .isStoreAway(flag(present, STORE_AWAY))
                .isWorldAway(flag(present, WORLD_AWAY));
            publisher.send(player, message, message.capacity());
        }
    }

    private static BooleanType flag(final int outages, final int outage)
    {
        return (outages & outage) == 0 ? BooleanType.FALSE : BooleanType.TRUE;
    }
}
