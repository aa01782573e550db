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
    private final LoopLoad load = new LoopLoad(overload, 0);
    /** The times at which the seats end. */
    private final PriorityQueue<Long> seats = new PriorityQueue<>();
    private final Random random = new Random(1);
    private int users = 10_000;
    private final SeatAdmission admission =
        new SeatAdmission(overload, () -> users, seats::size, counters.counter("waits", ""));
    private long nowNs;
    /** The time that the loop works for a seat in each 20 ms. */
    private long seatNs;
    private long lentSeatNs;

    @Test
    void shouldKeepTheSeatsNearWhatTheMachineCarries()
    {
        play(20, 1_000);

        final IntSummaryStatistics taken = IntStream.range(0, 120).map((i) -> play(1, 1_000)).summaryStatistics();
        assertTrue(taken.getMin() > 750 && taken.getMax() < 1_150, taken::toString);
    }

    @Test
    void shouldKeepAReserveSoThatTheLoopIsNeverSaturated()
    {
        seatNs = 20 * MS / 2_000;

        final IntSummaryStatistics start = IntStream.range(0, 30).map((i) -> play(1, 2_000)).summaryStatistics();
        final IntSummaryStatistics taken = IntStream.range(0, 120).map((i) -> play(1, 2_000)).summaryStatistics();
        assertTrue(start.getMax() < 2_000, start::toString);
        assertTrue(taken.getMin() > 900 && taken.getMax() < 1_400, taken::toString);
    }

    @Test
    void shouldKeepTheSameReserveWhenAWorkerHasTheSockets()
    {
        overload.workers.addWorker();
        lentSeatNs = 20 * MS / 2_000;

        play(30, 2_000);

        final IntSummaryStatistics taken = IntStream.range(0, 120).map((i) -> play(1, 2_000)).summaryStatistics();
        assertTrue(taken.getMin() > 900 && taken.getMax() < 1_400, taken::toString);
    }

    @Test
    void shouldSeatThousandsWithinSecondsInSpiteOfOnePause()
    {
        nowNs += 2_000 * MS;
        loop.onTimer(2_000 * MS, nowNs);
        load.onPass(0, nowNs);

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
                overload.workers.add(seats.size() * lentSeatNs);
                load.onPass(Math.max(0, 20 * MS - seats.size() * seatNs), nowNs);
            }
            if (admission.tryAdmit(nowNs))
            {
                seats.add(nowNs + random.nextLong(5_000, 15_000) * MS);
            }
        }
        return seats.size();
    }
}
