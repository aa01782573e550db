package io.muster.world.stream;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.LoginNotedDecoder;
import io.muster.codecs.LossNotedDecoder;
import io.muster.codecs.NodeEndNotedDecoder;
import io.muster.codecs.ResultNotedDecoder;
import io.muster.world.feed.FeedEntry;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** Turns the entries that the master appends to the feed for the stream into events. */
public final class MasterEvents
{
    private final EventPublisher events;

    public MasterEvents(final EventPublisher events)
    {
        this.events = events;
    }

    public CompletableFuture<Void> on(final FeedEntry entry, final LoginNotedDecoder login)
    {
        final String key = login.accountId() == 0 ? "user/" + login.userId() : "account/" + login.accountId();
        return events.emit(entry, EventType.PLAYER_LOGGED_IN, key,
            login.userId(), EventType.unlessZero(login.accountId()), login.nodeId());
    }

    public CompletableFuture<Void> on(final FeedEntry entry, final ResultNotedDecoder result)
    {
        final ArrayNode players = CloudEvent.JSON.createArrayNode();
        for (final ResultNotedDecoder.PlayersDecoder row : result.players())
        {
            final ObjectNode player = players.addObject().put("userId", row.userId()).put("rank", row.rank());
            putUnless(0, player, "accountId", row.accountId());
            putUnless(ResultNotedDecoder.PlayersDecoder.seatNullValue(), player, "seat", row.seat());
            putUnless(ResultNotedDecoder.PlayersDecoder.teamNullValue(), player, "team", row.team());
        }

        return events.emit(entry, EventType.MATCH_ENDED, "instance/" + result.instanceId(),
            result.instanceId(), result.gameType(), EventType.unlessZero(result.matchId()),
            result.queue() == 0 ? null : Keyword.text(result.queue()), result.playersTotal(), players);
    }

    private static void putUnless(final long none, final ObjectNode json, final String field, final long value)
    {
        if (value != none)
        {
            json.put(field, value);
        }
    }

    public CompletableFuture<Void> on(final FeedEntry entry, final NodeEndNotedDecoder end)
    {
        return events.emit(entry, EventType.NODE_DOWN, "node/" + end.nodeId(),
            end.nodeId(), end.kind().name().toLowerCase(Locale.ROOT));
    }

    public CompletableFuture<Void> on(final FeedEntry entry, final LossNotedDecoder loss)
    {
        return events.emit(entry, EventType.EVENTS_LOST, EventType.LOSS_KEY, "feed-full", loss.events(), null, null);
    }
}
