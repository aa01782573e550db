package io.muster.session;

import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserFoundDecoder;
import io.muster.session.backend.PendingPlayerQueries;
import io.muster.session.backend.QueryPublisher;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import java.nio.ByteOrder;

import static io.muster.codecs.RefusalCode.MASTER_UNAVAILABLE;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.NOT_LOGGED_IN;
import static io.muster.codecs.RefusalCode.RATE_LIMITED;

/**
 * Forwards queries of players to the replicas, and the results back. Owned by the session agent's thread.
 * <p>
 * A query {@code player>replica} is forwarded unread. It begins with {@code queryId}, {@code position}, {@code userId}
 * and {@code nodeId}, as FindUser does, and this node fills them in. Its result {@code replica>player} begins with
 * {@code queryId} and {@code position}. Only Find and DescribeUser are translated, because released replicas and
 * players know different messages for them.
 */
final class PlayerQueryHandler
{
    private static final int QUERY_ID_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int POSITION_OFFSET = QUERY_ID_OFFSET + Long.BYTES;

    private final NanoClock clock;
    private final Players players;
    private final PlayerPublisher publisher;
    private final QueryPublisher queries;
    private final PendingPlayerQueries pending;
    private final int playerQueriesMax;

    PlayerQueryHandler(
        final NanoClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final QueryPublisher queries,
        final PendingPlayerQueries pending,
        final int playerQueriesMax)
    {
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
        this.queries = queries;
        this.pending = pending;
        this.playerQueriesMax = playerQueriesMax;
    }

    /** Forwards a query for a replica. */
    void onQuery(final Player player, final DirectBuffer buffer, final int offset, final int length)
    {
        final long playerQueryId = buffer.getLong(offset + QUERY_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
        if (length > QueryPublisher.QUERY_BYTES_MAX)
        {
            publisher.queryRefused(player, RefusalCode.FRAME_TOO_LARGE, playerQueryId);
        }
        else if (mayQuery(player, playerQueryId))
        {
            final long nowNs = clock.nanoTime();
            onSent(player, playerQueryId, queries.forward(player, playerQueryId, buffer, offset, length, nowNs));
        }
    }

    void on(final Player player, final FindDecoder message)
    {
        if (mayQuery(player, message.queryId()))
        {
            final long nowNs = clock.nanoTime();
            onSent(player, message.queryId(), queries.findInstances(player, message, nowNs));
        }
    }

    void on(final Player player, final DescribeUserDecoder message)
    {
        if (mayQuery(player, message.queryId()))
        {
            onSent(player, message.queryId(), queries.findUser(player, message.queryId(), clock.nanoTime()));
        }
    }

    void on(final RecordsFoundDecoder result)
    {
        final Player player = playerOf(result.queryId(), result.position());
        if (player != null)
        {
            publisher.found(player, pending.playerQueryId(result.queryId()), result);
        }
        close(result.queryId());
    }

    void on(final UserFoundDecoder result)
    {
        final Player player = playerOf(result.queryId(), result.position());
        if (player != null)
        {
            publisher.userDescribed(player, pending.playerQueryId(result.queryId()), result);
        }
        close(result.queryId());
    }

    /** Forwards a result for the player. */
    void onResult(final DirectBuffer buffer, final int offset, final int length)
    {
        final long queryId = buffer.getLong(offset + QUERY_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
        if (length > PlayerPublisher.RESULT_BYTES_MAX)
        {
            refuse(queryId, RefusalCode.FRAME_TOO_LARGE);
            return;
        }
        final Player player = playerOf(queryId, buffer.getLong(offset + POSITION_OFFSET, ByteOrder.LITTLE_ENDIAN));
        if (player != null)
        {
            publisher.queryResult(player, pending.playerQueryId(queryId), buffer, offset, length);
        }
        close(queryId);
    }

    void on(final QueryRefusedDecoder result)
    {
        refuse(result.queryId(), result.code());
    }

    /** No replica has returned a result in time. */
    void onTimeout(final long queryId)
    {
        refuse(queryId, MASTER_UNAVAILABLE);
    }

    private boolean mayQuery(final Player player, final long playerQueryId)
    {
        final RefusalCode code = refusalOf(player);
        if (code != NONE)
        {
            publisher.queryRefused(player, code, playerQueryId);
        }
        return code == NONE;
    }

    private RefusalCode refusalOf(final Player player)
    {
        if (!player.state().isLoggedIn())
        {
            return NOT_LOGGED_IN;
        }
        return player.queries < playerQueriesMax ? NONE : RATE_LIMITED;
    }

    private void onSent(final Player player, final long playerQueryId, final boolean isSent)
    {
        if (isSent)
        {
            player.queries++;
        }
        else
        {
            publisher.queryRefused(player, MASTER_UNAVAILABLE, playerQueryId);
        }
    }

    private void refuse(final long queryId, final RefusalCode code)
    {
        final Player player = playerOf(queryId, 0);
        if (player != null)
        {
            publisher.queryRefused(player, code, pending.playerQueryId(queryId));
        }
        close(queryId);
    }

    /**
     * Returns the player that sent the query, or null if it has disconnected or the query is not pending.
     *
     * @param position of the result, or 0 for a refusal.
     */
    private Player playerOf(final long queryId, final long position)
    {
        if (!pending.contains(queryId))
        {
            return null;
        }
        final Player player = players.byConnection(pending.connectionId(queryId));
        if (player != null)
        {
            player.queries--;
            player.position = Math.max(player.position, position);
        }
        return player;
    }

    private void close(final long queryId)
    {
        if (pending.contains(queryId))
        {
            pending.remove(queryId);
        }
    }
}
