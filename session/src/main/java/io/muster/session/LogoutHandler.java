package io.muster.session;

import io.muster.codecs.LogoutDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;

import java.util.function.Consumer;

/**
 * Ends the connections of users that log out or that the master deletes, each after the {@link SeatBarrier}. Owned by
 * the session agent's thread.
 */
final class LogoutHandler
{
    private final PlayerPublisher publisher;
    private final CommandPublisher commands;
    private final ConnectionCloser closer;
    private final SeatBarrier barrier;
    private final Consumer<Player> onLeaving;

    /** @param onLeaving called before a player begins to log out. */
    LogoutHandler(
        final PlayerPublisher publisher,
        final CommandPublisher commands,
        final ConnectionCloser closer,
        final SeatBarrier barrier,
        final Consumer<Player> onLeaving)
    {
        this.publisher = publisher;
        this.commands = commands;
        this.closer = closer;
        this.barrier = barrier;
        this.onLeaving = onLeaving;
    }

    void on(final Player player, final LogoutDecoder message)
    {
        if (!player.state().isLoggedIn())
        {
            publisher.refused(player, RefusalCode.NOT_LOGGED_IN);
            return;
        }

        onLeaving.accept(player);
        player.become(PlayerState.LOGGING_OUT);
        proceed(player, message.inputSeq());
    }

    /** Takes the next step for a player that is logging out or deleted, unless it must wait at the barrier. */
    void proceed(final Player player, final long inputSeq)
    {
        if (player.state() == PlayerState.LOGGING_OUT && !player.isLeaveSent && barrier.tryPass(player, inputSeq))
        {
            leave(player);
        }
        else if (player.state() == PlayerState.DELETED && barrier.tryPass(player, inputSeq))
        {
            closer.closeDetached(player, player.deletedCode);
        }
    }

    /** While the link to the master is down, the command is delayed. */
    private void leave(final Player player)
    {
        if (player.isEntered)
        {
            commands.userLeave(player);
        }
    }
}
