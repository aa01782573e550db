package io.muster.world.feed;

import io.muster.codecs.AcknowledgeFeedDecoder;
import io.muster.codecs.AcknowledgeFeedEntryDecoder;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.FeedAppendedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.link.SentMessages;
import io.muster.world.sql.DatabaseException;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FeedReaderTest
{
    private final Outbox sent = new Outbox(() -> {});
    private final List<Long> applied = new ArrayList<>();
    private final Set<Long> failing = new HashSet<>();

    @Test
    void shouldApplyAndAcknowledgeOtherOwnersWhileOneOwnerAndTheEventsWait()
    {
        failing.add(2L);
        final FeedReader reader = readerOf(FeedLane.EVENTS, FeedLane.of(7), FeedLane.of(7), FeedLane.of(8));

        assertEquals(List.of(1L, 4L), applied);
        assertEquals(List.of(4L), SentMessages.of(sent).stream().map((it) ->
            new AcknowledgeFeedEntryDecoder().wrapAndApplyHeader(it, 0, new MessageHeaderDecoder()).number()).toList());

        failing.clear();
        reader.poll(TimeUnit.SECONDS.toNanos(1));

        assertEquals(List.of(1L, 4L, 2L, 3L), applied);
    }

    @Test
    void shouldHoldOnlyTheSamePartnerAndTheBarrierBehindAFailedTransfer()
    {
        failing.add(1L);
        final FeedReader reader = readerOf(new FeedLane(7, 1, false), new FeedLane(7, 1, false),
            new FeedLane(7, 2, false), FeedLane.of(7), new FeedLane(7, 0, true));

        assertEquals(List.of(3L, 4L), applied);

        failing.clear();
        reader.poll(TimeUnit.SECONDS.toNanos(1));

        assertEquals(List.of(3L, 4L, 1L, 2L, 5L), applied);
    }

    /** Returns a reader that has got an entry for each lane, from the number 1 on. Its events are never stored. */
    private FeedReader readerOf(final FeedLane... lanes)
    {
        final FeedReader reader = new FeedReader((entry) -> lanes[(int)entry.number() - 1], (entry) ->
            failing.contains(entry.number()) ? CompletableFuture.failedFuture(new ReadRefusal(RefusalCode.STORE_AWAY)) :
            CompletableFuture.completedFuture(applied.add(entry.number())), CompletableFuture::new, sent, (it) -> {});
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
        for (int number = 1; number <= lanes.length; number++)
        {
            new FeedAppendedEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .number(number).recordId(number);
            reader.on(new FeedAppendedDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder()));
        }
        reader.poll(0);
        return reader;
    }

    @Test
    void shouldSkipEntriesThatTheStoreRejectsAndWaitDuringAnOutage()
    {
        final List<RuntimeException> failures = List.of(new ReadRefusal(RefusalCode.STORE_REJECTED),
            new DatabaseException(DatabaseException.Failure.REJECTED, "", null),
            new DatabaseException(DatabaseException.Failure.AWAY, "", null));
        final List<String> warnings = new ArrayList<>();
        final Outbox outbox = new Outbox(() -> {});
        final FeedReader reader = new FeedReader((entry) -> FeedLane.EVENTS,
            (entry) -> CompletableFuture.failedFuture(failures.get((int)entry.number() - 1)).copy(),
            () -> CompletableFuture.completedFuture(null), outbox, warnings::add);
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
        for (int number = 1; number <= failures.size(); number++)
        {
            new FeedAppendedEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder()).number(number);
            reader.on(new FeedAppendedDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder()));
        }

        reader.poll(0);

        assertEquals(List.of(2L), SentMessages.of(outbox).stream().map((it) ->
            new AcknowledgeFeedDecoder().wrapAndApplyHeader(it, 0, new MessageHeaderDecoder()).number()).toList());
        assertEquals(2, warnings.size());
    }
}
