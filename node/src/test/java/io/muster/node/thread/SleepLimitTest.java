package io.muster.node.thread;

import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

import java.util.function.BooleanSupplier;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SleepLimitTest
{
    private final CachedNanoClock clock = new CachedNanoClock();

    @Test
    void shouldBeShortAfterAChangeOfStreamsAndLongWithoutMessages()
    {
        final SleepLimit limit = new SleepLimit(clock, MILLISECONDS.toNanos(50));
        assertEquals(50, limitMsAfter(limit, 1_000));

        limit.onCommand();
        assertEquals(2, limitMsAfter(limit, 0));
        limit.onMessage();
        assertEquals(2, limitMsAfter(limit, 100));
        limit.onMessage();
        assertEquals(2, limitMsAfter(limit, 100));
        assertEquals(20, limitMsAfter(limit, 200));
        assertEquals(50, limitMsAfter(limit, 800));
    }

    /** The driver's thread does not sleep, and so asks for no limit, while an election waits for the service. */
    @Test
    void shouldLetClientsPollFromACommandOnAndOnlyForAWhile()
    {
        final SleepLimit limit = new SleepLimit(clock, MILLISECONDS.toNanos(50));
        limit.onCommand();
        assertTrue(limit.isConnecting());

        limitMsAfter(limit, 1_000);
        assertTrue(limit.isConnecting());
        limitMsAfter(limit, 300);
        assertFalse(limit.isConnecting());
    }

    @Test
    void shouldStayLongWhileMessagesAreFarApart()
    {
        final SleepLimit limit = new SleepLimit(clock, MILLISECONDS.toNanos(50));
        limitMsAfter(limit, 1_000);
        for (int i = 0; i < 3; i++)
        {
            limit.onMessage();
            assertEquals(50, limitMsAfter(limit, 500));
        }
    }

    @Test
    void shouldNeverExceedTheSetting()
    {
        final SleepLimit limit = new SleepLimit(clock, MILLISECONDS.toNanos(1));
        assertEquals(1, limitMsAfter(limit, 0));
        limit.onMessage();
        assertEquals(1, limitMsAfter(limit, 1_000));
        limit.restWhile(() -> true);
        limit.sleepUntil(() -> MILLISECONDS.toNanos(80));
        assertEquals(1, limitMsAfter(limit, 10_000));
    }

    @Test
    void shouldLastUntilTheNextSlotOnlyWhileAVacantNodeHasNeitherWorkNorChanges()
    {
        final SleepLimit limit = new SleepLimit(clock, MILLISECONDS.toNanos(50));
        assertEquals(50, limitMsAfter(limit, 3_000));
        limit.restWhile(() -> true);
        assertEquals(401, limitMsAfter(limit, 100));

        limit.onWork();
        assertEquals(50, limitMsAfter(limit, 400));
        assertEquals(501, limitMsAfter(limit, 1_000));

        limit.onChange();
        assertEquals(50, limitMsAfter(limit, 0));
        assertEquals(50, limitMsAfter(limit, 2_900));
        assertEquals(501, limitMsAfter(limit, 100));
    }

    @Test
    void shouldStayShortWhileOneOfSeveralNodesIsOccupied()
    {
        final SleepLimit limit = new SleepLimit(clock, MILLISECONDS.toNanos(50));
        final BooleanSupplier occupied = () -> false;
        limit.restWhile(occupied);
        limit.restWhile(() -> true);
        assertEquals(50, limitMsAfter(limit, 3_000));

        limit.remove(occupied);

        assertEquals(501, limitMsAfter(limit, 0));
    }

    @Test
    void shouldLastUntilAKnownTimerOnlyWhileTheDriverIsSettled()
    {
        final SleepLimit limit = new SleepLimit(clock, MILLISECONDS.toNanos(50));
        limit.sleepUntil(() -> MILLISECONDS.toNanos(80));
        assertEquals(80, limitMsAfter(limit, 3_000));

        limit.onChange();

        assertEquals(50, limitMsAfter(limit, 0));
    }

    private long limitMsAfter(final SleepLimit limit, final long ms)
    {
        clock.advance(MILLISECONDS.toNanos(ms));
        return NANOSECONDS.toMillis(limit.getAsLong());
    }
}
