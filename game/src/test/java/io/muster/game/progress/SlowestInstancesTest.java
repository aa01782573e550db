package io.muster.game.progress;

import io.muster.game.progress.SlowestInstances.SlowInstance;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SlowestInstancesTest
{
    private static final int US = 1_000;

    private final SlowestInstances slowest = new SlowestInstances();

    @Test
    void shouldReturnTheTenSlowestInstancesOfAWindowInOrder()
    {
        for (int id = 1; id <= 100; id++)
        {
            final TickHistogram times = new TickHistogram();
            times.record(id * 37 % 101 * US);
            slowest.offer(id, "parrot", times);
        }
        assertEquals(List.of(), slowest.read(), "the window is not over");
        slowest.publish();

        final List<Long> durations = slowest.read().stream().map((it) -> it.totalNs() / US).toList();
        assertEquals(LongStream.rangeClosed(91, 100).map((it) -> 191 - it).boxed().toList(), durations);
        slowest.publish();
        assertEquals(List.of(), slowest.read(), "nothing ticked in the next window");
    }

    @Test
    void shouldReturnPercentilesOfTickDurations()
    {
        final TickHistogram times = new TickHistogram();
        for (int i = 1; i <= 1_000; i++)
        {
            times.record(i <= 990 ? 100 * US : 5_000 * US);
        }
        times.record(60_000_000 * (long)US);
        slowest.offer(1, "parrot", times);
        slowest.publish();

        final SlowInstance slow = slowest.read().get(0);
        assertTrue(slow.p50Ns() >= 100 * US && slow.p50Ns() <= 150 * US, slow::toString);
        assertTrue(slow.p99Ns() >= 5_000 * US && slow.p99Ns() <= 7_500 * US, slow::toString);
        assertEquals(60_000_000L * US, slow.maxNs());
        times.reset();
        assertEquals(0, times.totalNs());
    }
}
