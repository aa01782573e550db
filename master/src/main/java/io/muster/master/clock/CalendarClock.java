package io.muster.master.clock;

import io.aeron.cluster.service.ClusterClock;
import io.muster.node.time.RunClock;
import org.agrona.concurrent.EpochClock;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The clock of the consensus module of a lone server. Owned by the module's thread.
 * <p>
 * The timestamps of the log serve two purposes. Seasons and bans compare them with the calendar, and leases and grace
 * times add up their differences, except for a step back or one above {@code master.silenceMax}. So the timestamps
 * advance while the server runs, and catch up with the wall clock in steps that are too large to count. A starved
 * server advances them slowly, and so needs such a step about once a second.
 * <p>
 * Aeron's own timeouts use the nanoseconds of this clock, which have no steps.
 */
public final class CalendarClock implements ClusterClock
{
    /** Parts of a millisecond. */
    private static final int PARTS = RunClock.STARVED_SLOWDOWN;
    /** A larger difference that is too small for a step is removed by running a little faster or slower. */
    private static final long TOLERATED_MS = 20;
    private static final long AHEAD_MAX_MS = 1_000;

    private final EpochClock running;
    private final EpochClock wall;
    private final BooleanSupplier isStarved;
    private final LongSupplier silenceMaxMs;
    private long runningMs;
    private long timeParts;

    /**
     * @param running      has no steps, and stands still during a pause.
     * @param silenceMaxMs the longest difference between two timestamps that the engine counts.
     */
    public CalendarClock(
        final EpochClock running,
        final EpochClock wall,
        final BooleanSupplier isStarved,
        final LongSupplier silenceMaxMs)
    {
        this.running = running;
        this.wall = wall;
        this.isStarved = isStarved;
        this.silenceMaxMs = silenceMaxMs;
        runningMs = running.time();
        timeParts = wall.time() * PARTS;
    }

    /** Returns the timestamp for an entry of the log. */
    @Override
    public long time()
    {
        final long elapsedMs = running.time() - runningMs;
        final long wallMs = wall.time();
        final long errorMs = wallMs - timeParts / PARTS - elapsedMs;
        runningMs += elapsedMs;
        timeParts += elapsedMs * (isStarved.getAsBoolean() ? 1 : PARTS + Long.signum(errorMs / TOLERATED_MS));

        final long behindMs = wallMs - timeParts / PARTS;
        if (behindMs > silenceMaxMs.getAsLong() || -behindMs > AHEAD_MAX_MS)
        {
            timeParts = wallMs * PARTS;
        }

        return timeParts / PARTS;
    }

    @Override
    public long timeNanos()
    {
        return TimeUnit.MILLISECONDS.toNanos(running.time());
    }

    /** Aeron converts only the timestamp that it has just read, to have the present time for its timeouts. */
    @Override
    public long convertToNanos(final long time)
    {
        return timeNanos();
    }
}
