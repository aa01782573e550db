package io.muster.node.time;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A timeout of a future that counts only the time in which the process runs. Any thread may start a timeout.
 * <p>
 * It reads no clock, and counts the wake-ups of a timer instead. So a pause of any length counts as one slice of the
 * timeout, also in a command, whose {@link RunClock} has no {@link PauseWatch}.
 */
public final class RunTimeout
{
    static final int SLICES = 10;

    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, (work) ->
    {
        final Thread thread = new Thread(work, "timeouts");
        thread.setDaemon(true);
        return thread;
    });

    private final Runnable onExpiry;
    private int partsLeft = SLICES * RunClock.STARVED_SLOWDOWN;

    static
    {
        TIMER.setRemoveOnCancelPolicy(true);
    }

    RunTimeout(final Runnable onExpiry)
    {
        this.onExpiry = onExpiry;
    }

    /** Does what {@link CompletableFuture#orTimeout} does. */
    public static <T> CompletableFuture<T> failAfter(
        final CompletableFuture<T> future, final long timeout, final TimeUnit unit)
    {
        return start(future, unit.toNanos(timeout), () -> future.completeExceptionally(new TimeoutException()));
    }

    /** Does what {@link CompletableFuture#completeOnTimeout} does. */
    public static <T> CompletableFuture<T> completeAfter(
        final CompletableFuture<T> future, final T value, final long timeout, final TimeUnit unit)
    {
        return start(future, unit.toNanos(timeout), () -> future.complete(value));
    }

    private static <T> CompletableFuture<T> start(
        final CompletableFuture<T> future, final long timeoutNs, final Runnable onExpiry)
    {
        if (!future.isDone())
        {
            final RunTimeout timeout = new RunTimeout(onExpiry);
            final long sliceNs = Math.max(1, timeoutNs / SLICES);
            final Future<?> slices = TIMER.scheduleWithFixedDelay(
                () -> timeout.onSlice(RunClock.INSTANCE.isStarved()), sliceNs, sliceNs, TimeUnit.NANOSECONDS);
            future.whenComplete((result, error) -> slices.cancel(false));
        }
        return future;
    }

    void onSlice(final boolean isStarved)
    {
        partsLeft -= isStarved ? 1 : RunClock.STARVED_SLOWDOWN;
        if (partsLeft <= 0)
        {
            onExpiry.run();
        }
    }
}
