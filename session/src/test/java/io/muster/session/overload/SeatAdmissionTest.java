package io.muster.session.overload;

import io.muster.node.status.Counters;
import org.junit.jupiter.api.Test;

import java.util.IntSummaryStatistics;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SeatAdmissionTest
{
    private static final long MS = 1_000_000;

    private final Counters counters = new Counters();
    private final Overload overload = new Overload(true);
    private final LoopLateness loop = new LoopLateness(4 * MS, 5 * MS, overload, counters.counter("late_us", ""));
    /** The times at which the seats end. */
    private final PriorityQueue<Long> seats = new PriorityQueue<>();
    private final Random random = new Random(1);
    private int users = 10_000;
    private final SeatAdmission admission =
        new SeatAdmission(overload, () -> users, seats::size, counters.counter("waits", ""));
    private long nowNs;

    @Test
    void shouldKeepTheSeatsNearWhatTheMachineCarries()
    {
        play(20, 1_000);

        final IntSummaryStatistics taken = IntStream.range(0, 120).map((i) -> play(1, 1_000)).summaryStatistics();
        assertTrue(taken.getMin() > 750 && taken.getMax() < 1_150, taken::toString);
    }

    @Test
    void shouldSeatThousandsWithinSecondsInSpiteOfOnePause()
    {
        loop.onTimer(2_000 * MS, nowNs);

        assertTrue(play(4, 100_000) > 4_000);
    }

    @Test
    void shouldNotDelayAFewUsersOfASlowMachine()
    {
        users = 200;

        assertEquals(10_000, play(1, 0));
    }

    /** Ten requests ask in each millisecond, for games of 5 to 15 s. Returns the number of seats. */
    private int play(final int seconds, final int capacity)
    {
        for (int i = 0; i < seconds * 10_000; i++, nowNs += MS / 10)
        {
            while (!seats.isEmpty() && seats.peek() <= nowNs)
            {
                seats.poll();
            }
            if (i % 200 == 0)
            {
                loop.onTimer((seats.size() > capacity ? 30 : 5) * MS, nowNs);
            }
            if (admission.tryAdmit(nowNs))
            {
                seats.add(nowNs + random.nextLong(5_000, 15_000) * MS);
            }
        }
        return seats.size();
    }
}
