package io.muster.world.moderation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.ListEntry;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.NewEntry;
import io.muster.world.stream.EventPublisher;
import org.agrona.concurrent.CachedEpochClock;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ReportQueueTest
{
    private static final String TEXT = "<b>\"'; --\n";

    private final CachedEpochClock clock = new CachedEpochClock();
    private final MemoryStore store = new MemoryStore(clock);
    private final ReportQueue queue = new ReportQueue(store, EventPublisher.OFF);

    @Test
    void shouldKeepARepeatedReportOnceWithItsText()
    {
        assertEquals(List.of(1L, 2L, 1L), List.of(add(7), add(8), add(7)));

        assertEquals(List.of(TEXT, TEXT), queue.list(0, 10, true).join().findValuesAsText("text"));
    }

    @Test
    void shouldFillThePagesOfOpenReportsWhateverIsClosedInBetween()
    {
        LongStream.rangeClosed(1, 300).forEach(this::add);
        LongStream.rangeClosed(2, 298).forEach((number) -> queue.close(number, "dismissed").join());

        final ObjectNode first = queue.list(0, 2, true).join();
        final ObjectNode second = queue.list(first.path("next").asLong(), 2, true).join();

        assertEquals(List.of("1", "299"), first.findValuesAsText("id"));
        assertEquals(List.of("300"), second.findValuesAsText("id"));
        assertFalse(second.has("next"));
        assertEquals(List.of("open", "dismissed"), queue.list(0, 2, false).join().findValuesAsText("outcome"));
    }

    @Test
    void shouldRefuseAReportUntilTheOldestOfAFullQueueIsClosed()
    {
        // In batches, since the store in memory reads the whole list for each append.
        for (long first = 1; first < ReportQueue.WAITING_MAX; first += ListEntry.APPENDED_MAX)
        {
            store.append(ReportQueue.LIST, ReportQueue.RETENTION, LongStream.range(first, ReportQueue.WAITING_MAX)
                .limit(ListEntry.APPENDED_MAX).mapToObj((id) -> new NewEntry(id, report(id).toBytes())).toList());
        }
        assertEquals(ReportQueue.WAITING_MAX, add(ReportQueue.WAITING_MAX));

        assertEquals(RefusalCode.REPORTS_FULL, refusalOf(() -> add(0)));
        queue.close(1, "upheld").join();

        assertEquals(ReportQueue.WAITING_MAX + 1, add(0));
    }

    @Test
    void shouldRefuseToCloseAReportThatIsUnknownOrHasExpired()
    {
        add(1);
        assertEquals(RefusalCode.REPORT_UNKNOWN, refusalOf(() -> queue.close(2, "upheld").join()));

        clock.advance(TimeUnit.DAYS.toMillis(91));
        add(2);

        assertEquals(RefusalCode.REPORT_UNKNOWN, refusalOf(() -> queue.close(1, "upheld").join()));
    }

    private long add(final long id)
    {
        return queue.add(id, report(id)).join();
    }

    private static Report report(final long id)
    {
        return new Report(1, 2, 3, "named:lobby", id, TEXT, "rude", Report.OPEN);
    }

    private static RefusalCode refusalOf(final Runnable call)
    {
        return ReadRefusal.codeOf(assertThrows(CompletionException.class, call::run), RefusalCode.NONE);
    }
}
