package io.muster.world.moderation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.MemoryStore;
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
    private final ReportQueue queue = new ReportQueue(new MemoryStore(clock), EventPublisher.OFF);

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
        LongStream.rangeClosed(1, ReportQueue.WAITING_MAX).forEach(this::add);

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
        return queue.add(id, new Report(1, 2, 3, "named:lobby", id, TEXT, "rude", Report.OPEN)).join();
    }

    private static RefusalCode refusalOf(final Runnable call)
    {
        return ReadRefusal.codeOf(assertThrows(CompletionException.class, call::run), RefusalCode.NONE);
    }
}
