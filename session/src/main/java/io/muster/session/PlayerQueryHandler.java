package io.muster.session;

import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserFoundDecoder;
import io.muster.session.backend.PendingPlayerQueries;
import io.muster.session.backend.QueryPublisher;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.concurrent.NanoClock;

import static io.muster.codecs.RefusalCode.MASTER_UNAVAILABLE;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.NOT_LOGGED_IN;
import static io.muster.codecs.RefusalCode.RATE_LIMITED;

/** Forwards queries of players to the replicas, and the results back. Owned by the session agent's thread. */
final class PlayerQueryHandler
{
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
        final Player player = playerOf(result.queryId());
        if (player != null)
        {
            player.position = Math.max(player.position, result.position());
            publisher.found(player, pending.playerQueryId(result.queryId()), result);
        }
        close(result.queryId());
    }

    void on(final UserFoundDecoder result)
    {
        final Player player = playerOf(result.queryId());
        if (player != null)
        {
            player.position = Math.max(player.position, result.position());
            publisher.userDescribed(player, pending.playerQueryId(result.queryId()), result);
        }
        close(result.queryId());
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
        final Player player = playerOf(queryId);
        if (player != null)
        {
            publisher.queryRefused(player, code, pending.playerQueryId(queryId));
        }
        close(queryId);
    }

    /** Returns the player that sent the query, or null if it has disconnected or the query is not pending. */
    private Player playerOf(final long queryId)
    {
        if (!pending.contains(queryId))
        {
            return null;
        }
        final Player player = players.byConnection(pending.connectionId(queryId));
        if (player != null)
        {
            player.queries--;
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
