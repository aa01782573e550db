package io.muster.node;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A process that works is not late, and one that hangs is late after the usual time. */
class ProgressDeadlineTest
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private long busyNs;
    private long loggedBytes;

    /** Calls the deadline every second. @return the second in which it has passed. */
    private int passedAfter(final ProgressDeadline deadline, final int busyPercent)
    {
        int second = 0;
        while (!deadline.hasPassed(second * SECOND_NS))
        {
            second++;
            busyNs += busyPercent * SECOND_NS / 100;
        }
        return second;
    }

    private ProgressDeadline deadline()
    {
        return new ProgressDeadline(0, 30 * SECOND_NS, () -> busyNs, () -> loggedBytes);
    }

    @Test
    void shouldPassInTimeWithoutProgress()
    {
        assertTrue(passedAfter(deadline(), 0) == 30);
        assertTrue(passedAfter(deadline(), 20) == 30);
    }

    @Test
    void shouldWaitForABusyProcessUpToTenTimesAsLong()
    {
        assertTrue(passedAfter(deadline(), 80) == 300);
    }

    @Test
    void shouldPassSoonAfterTheProgressHasEnded()
    {
        final ProgressDeadline deadline = deadline();
        for (int second = 1; second <= 60; second++)
        {
            busyNs += SECOND_NS;
            assertFalse(deadline.hasPassed(second * SECOND_NS));
        }
        assertFalse(deadline.hasPassed(65 * SECOND_NS));
        assertTrue(deadline.hasPassed(66 * SECOND_NS));
    }

    @Test
    void shouldWaitForAProcessThatLogs()
    {
        final ProgressDeadline deadline = deadline();
        assertFalse(deadline.hasPassed(28 * SECOND_NS));
        loggedBytes++;
        assertFalse(deadline.hasPassed(30 * SECOND_NS));
        assertFalse(deadline.hasPassed(35 * SECOND_NS));
        assertTrue(deadline.hasPassed(36 * SECOND_NS));
    }
}
