package io.muster.session;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.feature.Feature;
import io.muster.session.player.PendingRequest;
import io.muster.session.player.PendingRequests;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Players;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.function.BiConsumer;

/**
 * Forwards messages between players and the master without decoding them: requests to the master, and mailbox messages
 * to the player. Owned by the session agent's thread; allocates nothing in the steady state.
 * <p>
 * A player may have eight pending requests, which are sent in order. After a loss of the link they are sent again once
 * the user is attached, except for those that the master has already applied.
 */
final class RequestForwarder implements Feature
{
    private final BiConsumer<Player, PendingRequest> send = this::send;

    private final Players players;
    private final PendingRequests pending;
    private final PlayerPublisher publisher;
    private final CommandPublisher commands;

    RequestForwarder(final Players players, final PlayerPublisher publisher, final CommandPublisher commands)
    {
        this.players = players;
        this.publisher = publisher;
        this.commands = commands;
        pending = players.requests();
    }

    /** Forwards a message for the master. It begins with its {@code requestSeq}. */
    void onRequest(final Player player, final DirectBuffer buffer, final int offset, final int length)
    {
        final long requestSeq =
            buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        final RefusalCode code = refusalOf(player, length);
        if (code != RefusalCode.NONE)
        {
            publisher.requestRefused(player, code, requestSeq);
            return;
        }
        final PendingRequest request = pending.add(player, requestSeq, buffer, offset, length);
        if (player.state() == PlayerState.LOGGED_IN) // Otherwise it is sent when the user is attached again.
        {
            send(player, request);
        }
    }

    /** Sends requests again that were lost with the link. */
    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        pending.removeApplied(player, event.requestSeq());
        pending.visit(player, send);
    }

    /** Forwards a message of the user's mailbox. Drops it if it was already forwarded before a loss of the link. */
    void on(final UserMessageDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player == null)
        {
            return;
        }
        if (event.requestSeq() != 0)
        {
            pending.removeAnswered(player, event.requestSeq());
        }
        final long eventSeq = event.eventSeq();
        if (eventSeq == 0 || eventSeq > player.eventSeq)
        {
            player.eventSeq = Math.max(player.eventSeq, eventSeq);
            publisher.forward(player, event);
        }
    }

    private RefusalCode refusalOf(final Player player, final int length)
    {
        if (!player.state().isLoggedIn())
        {
            return RefusalCode.NOT_LOGGED_IN;
        }
        if (length > CommandPublisher.REQUEST_BYTES_MAX)
        {
            return RefusalCode.FRAME_TOO_LARGE;
        }
        if (player.requests() == PendingRequests.PLAYER_REQUESTS_MAX)
        {
            return RefusalCode.REQUESTS_TOO_MANY;
        }
        return commands.hasRoom() ? RefusalCode.NONE : RefusalCode.MASTER_UNAVAILABLE;
    }

    private void send(final Player player, final PendingRequest request)
    {
        commands.userRequest(player, request);
        player.ack.onSent();
    }
}
