package io.muster.node;

import io.muster.node.time.RunClock;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits until another thread or process has done something, up to a deadline. For the console, tests and main threads:
 * agents never wait.
 */
public final class Await
{
    private static final long POLL_MIN_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long POLL_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The pause after a check, as a multiple of the time that the check took. */
    private static final int PAUSE_PER_CHECK = 10;
    /** Reading the progress of all child processes takes milliseconds, which most conditions do not need. */
    private static final long UNMEASURED_MS = 500;
    private static final long WORK_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long WORK_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private Await()
    {
    }

    /** Returns true as soon as the condition holds, or false after the timeout. */
    public static boolean within(final long timeoutMs, final BooleanSupplier condition)
    {
        final long deadlineNs = RunClock.INSTANCE.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);

        return poll(condition, () -> RunClock.INSTANCE.nanoTime() - deadlineNs >= 0);
    }

    /**
     * A condition that takes long, such as one that reads status pages, is checked less often. Otherwise it would take
     * the processors from the processes that it waits for.
     */
    private static boolean poll(final BooleanSupplier condition, final BooleanSupplier isLate)
    {
        for (long startNs = System.nanoTime(); !condition.getAsBoolean(); startNs = System.nanoTime())
        {
            final long pauseNs = PAUSE_PER_CHECK * (System.nanoTime() - startNs);
            if (isLate.getAsBoolean())
            {
                return false;
            }
            LockSupport.parkNanos(Math.min(POLL_MAX_NS, Math.max(POLL_MIN_NS, pauseNs)));
        }

        return true;
    }

    /**
     * Returns as soon as the condition holds. Waits longer while child processes make progress.
     *
     * @param what describes the condition and the present state, for the message.
     * @throws WaitTimeoutException if the condition does not hold in time.
     */
    public static void until(final long seconds, final Supplier<String> what, final BooleanSupplier condition)
    {
        final long startNs = System.nanoTime();
        if (within(UNMEASURED_MS, condition))
        {
            return;
        }
        final ProgressDeadline deadline = new ProgressDeadline(
            TimeUnit.SECONDS.toNanos(seconds), ProcessHandle.current()::descendants, () -> 0);
        if (!poll(condition, deadline::hasPassed))
        {
            throw new WaitTimeoutException("not within " +
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s: " + what.get());
        }
    }

    /**
     * Runs the work on the calling thread until the condition holds.
     *
     * @throws WaitTimeoutException if the condition does not hold within two minutes.
     */
    public static void until(final String what, final BooleanSupplier condition, final Runnable work)
    {
        final long deadlineNs = System.nanoTime() + WORK_NS;
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw new WaitTimeoutException("not within two minutes: " + what);
            }
            work.run();
            LockSupport.parkNanos(WORK_PAUSE_NS);
        }
    }

    /** Returns after the given time. */
    public static void delay(final long ms)
    {
        final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        for (long leftNs = untilNs - System.nanoTime(); leftNs > 0; leftNs = untilNs - System.nanoTime())
        {
            LockSupport.parkNanos(leftNs);
        }
    }
}
