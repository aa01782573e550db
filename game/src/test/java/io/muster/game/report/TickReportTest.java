package io.muster.game.report;

import io.muster.game.progress.SlowestInstances;
import io.muster.game.progress.TickHistogram;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TickReportTest
{
    private final SlowestInstances first = new SlowestInstances();
    private final SlowestInstances second = new SlowestInstances();
    private final TickReport report = new TickReport(List.of(first, second));

    @Test
    void shouldListTheTenSlowestInstancesOfAllWorkers()
    {
        for (int id = 1; id <= 16; id++)
        {
            (id % 2 == 0 ? first : second).offer(id, "arena", ticks(1, id * 100));
        }
        first.publish();
        second.publish();

        assertEquals(List.of("16", "15", "14", "13", "12", "11", "10", "9", "8", "7"),
            Stream.of(report.status().split(", ")).map((entry) -> entry.split(" ")[0]).toList());
    }

    @Test
    void shouldOrderByTotalTimeAndShowMicroseconds()
    {
        final TickHistogram uneven = ticks(197, 1);
        uneven.record(TimeUnit.MICROSECONDS.toNanos(30));
        uneven.record(TimeUnit.MICROSECONDS.toNanos(30));
        uneven.record(TimeUnit.MICROSECONDS.toNanos(500));
        first.offer(1, "lobby", uneven);
        second.offer(2, "arena", ticks(10, 100));
        first.publish();
        second.publish();

        assertEquals("2 arena p50=100us p99=100us max=100us, 1 lobby p50=1us p99=32us max=500us", report.status());
    }

    @Test
    void shouldBeEmptyBeforeTheFirstWindowEnds()
    {
        first.offer(1, "arena", ticks(1, 100));

        assertEquals("", report.status());
    }

    private static TickHistogram ticks(final int count, final long durationUs)
    {
        final TickHistogram times = new TickHistogram();
        IntStream.range(0, count).forEach((tick) -> times.record(TimeUnit.MICROSECONDS.toNanos(durationUs)));
        return times;
    }
}
