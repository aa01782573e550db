package io.muster.game.runner;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TimersTest
{
    private final Timers timers = new Timers();

    @Test
    void shouldCallTheEarliestFirstThenByNumber()
    {
        timers.set(200, 3, 0);
        timers.set(7, 5, 0);
        timers.set(4, 5, 0);

        assertEquals(List.of(), calledAt(2));
        assertEquals(List.of(200, 4, 7), calledAt(5));
        assertEquals(List.of(), calledAt(100));
        assertEquals(0, timers.count());
    }

    /** A host that has fallen behind skips ticks. One call replaces all calls that were due in them. */
    @Test
    void shouldCallARepeatedTimerOnceForSkippedTicksAndKeepItsInterval()
    {
        timers.set(1, 10, 10);

        assertEquals(List.of(1), calledAt(10));
        assertEquals(List.of(1), calledAt(47));
        assertEquals(List.of(), calledAt(49));
        assertEquals(List.of(1), calledAt(50));
        assertEquals(60, timers.dueTick(1));
    }

    @Test
    void shouldNotCallACancelledTimer()
    {
        timers.set(1, 5, 1);
        timers.cancel(1);
        timers.cancel(250);

        assertEquals(List.of(), calledAt(9));
    }

    /** The model is a map that is searched linearly. */
    @Test
    void shouldBehaveLikeASimpleModel()
    {
        final long seed = Long.getLong("seed", 5);
        final Random random = new Random(seed);
        final TreeMap<Integer, long[]> model = new TreeMap<>();
        for (long tick = 1; tick < 20_000; tick += 1 + random.nextInt(3))
        {
            final int timer = random.nextInt(256);
            final int period = random.nextInt(2) * (1 + random.nextInt(50));
            final long due = tick + 1 + random.nextInt(100);
            if (random.nextInt(4) == 0)
            {
                timers.cancel(timer);
                model.remove(timer);
            }
            else
            {
                timers.set(timer, due, period);
                model.put(timer, new long[]{ due, period });
            }
            final long now = tick;
            assertEquals(calledInModel(model, now), calledAt(now), () -> "tick " + now + ", seed " + seed);
            assertEquals(model.size(), timers.count());
        }
    }

    private static List<Integer> calledInModel(final TreeMap<Integer, long[]> model, final long tick)
    {
        final List<Integer> called = new ArrayList<>(model.keySet().stream()
            .filter((timer) -> model.get(timer)[0] <= tick)
            .sorted((a, b) -> Long.compare(model.get(a)[0], model.get(b)[0])).toList());
        for (final int timer : called)
        {
            final long[] entry = model.get(timer);
            while (entry[1] != 0 && entry[0] <= tick)
            {
                entry[0] += entry[1];
            }
            if (entry[1] == 0)
            {
                model.remove(timer);
            }
        }
        return called;
    }

    private List<Integer> calledAt(final long tick)
    {
        final List<Integer> called = new ArrayList<>();
        for (int timer = timers.nextDue(tick); timer != Timers.NONE; timer = timers.nextDue(tick))
        {
            timers.reschedule(timer, tick);
            called.add(timer);
        }
        return called;
    }
}
