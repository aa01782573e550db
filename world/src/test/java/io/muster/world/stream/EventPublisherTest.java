package io.muster.world.stream;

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
