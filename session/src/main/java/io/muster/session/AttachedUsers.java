package io.muster.session;

import io.muster.codecs.BooleanType;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserLeftDecoder;
import io.muster.codecs.UserMovedDecoder;
import io.muster.codecs.world.LoginIds;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.feature.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.key.UserKeys;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Players;
import io.muster.session.player.Seat;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.Consumer;

import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.USER_MOVED;
import static io.muster.session.player.PlayerState.LOGGED_IN;
import static io.muster.session.player.PlayerState.LOGGING_IN;
import static io.muster.session.player.PlayerState.LOGGING_OUT;
import static io.muster.session.player.PlayerState.REATTACHING;

/**
 * The users that the master has attached to connections of this node. Owned by the session agent's thread.
 * <p>
 * When the link to the master is lost, connections stay open and games continue, since inputs and outputs do not pass
 * through the master. Each user is attached again by its proven id once the node is registered. A connection is closed
 * only if the master has deleted its user in the meantime.
 */
final class AttachedUsers implements Feature
{
    private final Consumer<Player> onLinkDown = this::onLinkDown;

    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final CycleClock clock;
    private final Players players;
    private final PlayerPublisher publisher;
    private final UserKeys keys;
    private final CommandPublisher commands;
    private final ConnectionCloser closer;
    private final SessionCounters counters;

    AttachedUsers(
        final CycleClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final UserKeys keys,
        final CommandPublisher commands,
        final ConnectionCloser closer,
        final SessionCounters counters)
    {
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
        this.keys = keys;
        this.commands = commands;
        this.closer = closer;
        this.counters = counters;
    }

    /** Returns the player whose user is now attached, or null if its connection is gone or it is logging out. */
    Player on(final UserEnteredDecoder event)
    {
        final Player player = players.byConnection(event.connectionId());
        if (player == null || player.closeCode != NONE)
        {
            commands.userDetach(event.userId(), event.connectionId());
            return null;
        }
        final Player previous = players.byUser(event.userId());
        if (previous != null && previous != player)
        {
            closer.closeDetached(previous, USER_MOVED);
        }
        player.clusterId = event.clusterId();
        player.keyGeneration = event.keyGeneration();
        player.login.returnsTo = LoginIds.of(event.keyGeneration()); // For the attachment after a lost link.
        player.accountId = event.accountId();
        player.login.keyEpoch = Math.max(0, event.keyEpoch());
        player.isEntered = true;
        if (player.state() == LOGGING_OUT)
        {
            player.seat.attachment = event.attachment();
            if (player.seat.flush != Seat.Flush.PENDING)
            {
                commands.userLeave(player);
            }
            return null;
        }
        if (player.state() == LOGGING_IN)
        {
            welcome(player, event);
        }
        else if (player.state() == REATTACHING)
        {
            counters.usersReentered.increment();
            player.become(LOGGED_IN);
        }
        return player;
    }

    void on(final UserMovedDecoder event)
    {
        final Player player = players.byConnection(event.connectionId());
        if (player != null && player.userId() == event.userId())
        {
            closer.closeDetached(player, USER_MOVED);
        }
    }

    /** Returns the player whose user is deleted and whose connection must be closed, or null. */
    Player on(final UserLeftDecoder event)
    {
        commands.leaves().remove(event.userId());
        final Player player = players.byConnection(event.connectionId());
        if (player == null || player.userId() != event.userId() || player.state() == PlayerState.DELETED)
        {
            return null;
        }

        player.become(PlayerState.DELETED);
        player.isEntered = false;
        player.deletedCode = event.code();
        event.wrapText(text);
        player.closeText(text);
        return player;
    }

    @Override
    public void onRegistered()
    {
        commands.leaves().resend();
    }

    @Override
    public void onLinkLost()
    {
        counters.linkDowns.increment();
        commands.clear();
        players.visitAll(onLinkDown);
    }

    @Override
    public void sweep(final long nowNs)
    {
        commands.leaves().sweep(nowNs);
    }

    private void welcome(final Player player, final UserEnteredDecoder event)
    {
        players.assignUser(player, event.userId());
        player.authenticatedUserId = event.userId();
        player.name = null; // Its id proves the user from here on.
        player.become(LOGGED_IN);
        final long keyExpiresMs = keys.expiresMs(clock.time());
        final byte[] key = keys.sign(event.userId(), event.clusterId(), event.keyGeneration(), keyExpiresMs);
        (event.resumed() == BooleanType.TRUE ? counters.resumes : counters.logins).incrementRelease();
        publisher.welcome(player, event, key, keyExpiresMs);
    }

    private void onLinkDown(final Player player)
    {
        player.isEnterSent = false;
        player.isEntered = false;
        player.isLeaveSent = false;
        if (player.state() == LOGGED_IN)
        {
            player.become(REATTACHING);
        }
    }
}
