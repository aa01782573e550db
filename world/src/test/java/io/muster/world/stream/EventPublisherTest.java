package io.muster.world.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.LossNotedDecoder;
import io.muster.codecs.LossNotedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ResultNotedDecoder;
import io.muster.codecs.ResultNotedEncoder;
import io.muster.world.feed.FeedEntry;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EventPublisherTest implements EventIntake
{
    private final List<String> stored = new ArrayList<>();
    private long nowMs = 1_000_000;
    private boolean isAway;
    private final EventPublisher events = new EventPublisher(this, "/test", () -> nowMs--, () -> {});

    @Test
    void shouldAnnounceWhatItHasDroppedWhileTheStoreWasAwayAndTheClockRanBack() throws IOException
    {
        isAway = true;
        IntStream.range(0, EventPublisher.WAITING_MAX + 3)
            .forEach((i) -> events.emit(EventType.ACCOUNT_UNBANNED, "", i));
        events.poll(0);
        assertFalse(events.stored().isDone());

        isAway = false;
        events.poll(TimeUnit.SECONDS.toNanos(1));

        assertTrue(events.stored().isDone());
        assertEquals(EventPublisher.WAITING_MAX + 1, stored.size());
        assertEquals("{\"reason\":\"buffer-full\",\"count\":3,\"from\":10001,\"to\":10003}",
            CloudEvent.JSON.readTree(stored.get(EventPublisher.WAITING_MAX)).path("data").toString());
    }

    @Test
    void shouldDescribeAResultWithoutTheFieldsThatHaveNoValue() throws IOException
    {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[128]);
        new ResultNotedEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .instanceId(5).matchId(6).queue(Keyword.of("duel")).gameType("arena").playersTotal(2).playersCount(2)
            .next().userId(1).accountId(77).seat((short)0).team((short)0).rank((short)2)
            .next().userId(2).accountId(0).seat((short)255).team((short)255).rank((short)1);

        new MasterEvents(events).on(new FeedEntry(42, 1_000, message),
            new ResultNotedDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()));
        events.poll(0);

        assertEquals(CloudEvent.JSON.readTree("""
            {"specversion": "1.0", "type": "muster.match.ended.v1", "source": "/muster/master",
            "id": "0000000000000000042-1000", "sequence": "0000000000000000042", "time": "1970-01-01T00:00:01Z",
            "partitionkey": "instance/5", "datacontenttype": "application/json",
            "data": {"instanceId": 5, "game": "arena", "matchId": 6, "queue": "duel", "playersTotal": 2, "players": [
            {"userId": 1, "accountId": 77, "seat": 0, "team": 0, "rank": 2}, {"userId": 2, "rank": 1}]}}
            """), CloudEvent.JSON.readTree(stored.get(0)));
    }

    @Test
    void shouldAnnounceAndCountWhatTheFeedHasLost() throws IOException
    {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
        new LossNotedEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).events(3);

        new MasterEvents(events).on(new FeedEntry(42, 1_000, message),
            new LossNotedDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()));
        events.poll(0);

        final JsonNode notice = CloudEvent.JSON.readTree(stored.get(0));
        assertEquals("muster.events.lost.v1", notice.path("type").asText());
        assertEquals("{\"reason\":\"feed-full\",\"count\":3}", notice.path("data").toString());
        assertEquals(3, events.lostCount());
    }

    @Override
    public CompletableFuture<Void> append(final List<String> batch)
    {
        return isAway ? CompletableFuture.failedFuture(new IllegalStateException("away")) :
            CompletableFuture.runAsync(() -> stored.addAll(batch), Runnable::run);
    }

    @Override
    public boolean isFull()
    {
        return false;
    }
}
