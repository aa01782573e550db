package io.muster.session;

import io.muster.codecs.RefusalCode;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Players;

import java.util.function.Consumer;

/**
 * Closes connections and detaches their users from the master and the game node. Owned by the session agent's thread.
 */
final class ConnectionCloser
{
    private final Players players;
    private final PlayerPublisher publisher;
    private final CommandPublisher commands;
    private final SeatHandler seats;
    private final RequestForwarder requests;
    private final Consumer<Player> onLeaving;
    private final Consumer<Player> onClosed;

    /**
     * @param onLeaving called while the master still accepts commands for the user of a connection that ends.
     * @param onClosed  called once for each connection with a user, before the user is removed.
     */
    ConnectionCloser(
        final Players players,
        final PlayerPublisher publisher,
        final CommandPublisher commands,
        final SeatHandler seats,
        final RequestForwarder requests,
        final Consumer<Player> onLeaving,
        final Consumer<Player> onClosed)
    {
        this.players = players;
        this.publisher = publisher;
        this.commands = commands;
        this.seats = seats;
        this.requests = requests;
        this.onLeaving = onLeaving;
        this.onClosed = onClosed;
    }

    /** Handles the loss of a connection. The master keeps its user for the grace time. */
    void onConnectionLost(final Player player)
    {
        detach(player);
        removeUser(player);
        players.close(player);
    }

    /** Closes a connection with a reason. The master keeps its user for the grace time. */
    void close(final Player player, final RefusalCode code)
    {
        detach(player);
        closeDetached(player, code);
    }

    /** Closes a connection whose user the master has detached or forgotten. */
    void closeDetached(final Player player, final RefusalCode code)
    {
        removeUser(player);
        if (player.closeCode == RefusalCode.NONE)
        {
            player.closeCode = player.state() == PlayerState.DELETED ? player.deletedCode : code;
        }
        retry(player);
    }

    /** Retries to close a connection if the ring to its event loop was full. */
    void sweep(final Player player)
    {
        if (player.closeCode != RefusalCode.NONE)
        {
            detach(player);
            removeUser(player);
            retry(player);
        }
    }

    private void removeUser(final Player player)
    {
        if (player.userId() != 0)
        {
            onClosed.accept(player);
            players.removeUser(player);
        }
    }

    private void retry(final Player player)
    {
        if (publisher.close(player))
        {
            players.close(player);
        }
    }

    private void detach(final Player player)
    {
        if (player.userId() == 0)
        {
            return; // Not attached yet. If the master attaches the user later, the reply to that event is UserDetach.
        }
        if (player.state() == PlayerState.DELETED)
        {
            return; // The master has already notified the game node.
        }
        onLeaving.accept(player);
        requests.onConnectionLost(player);
        if (player.state() == PlayerState.LOGGING_OUT)
        {
            if (!player.isLeaveSent)
            {
                seats.onConnectionLost(player); // The master notifies the game node later.
            }
            commands.leaves().add(player);
            return;
        }
        seats.onConnectionLost(player);
        if (player.state() != PlayerState.REATTACHING || player.isEnterSent)
        {
            if (player.ack.isUnsent())
            {
                commands.userAck(player); // Otherwise the master would send these messages again after the next login.
            }
            commands.userDetach(player.userId(), player.connectionId());
        }
    }
}
