package io.muster.node.time;

import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * The wall clock for code that deletes data by their age. It follows a step of more than a day only after that step has
 * lasted for a day. A time server that is wrong by a year for a minute would otherwise delete all such data.
 */
public final class SettledClock implements EpochClock
{
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final EpochClock wall;
    private final NanoClock monotonic;

    /** The difference between the two clocks that was last trusted. */
    private long offsetMs;
    private boolean isDoubting;
    private long doubtedMs;

    /** Trusts the present time of a wall clock. */
    public SettledClock(final EpochClock wall)
    {
        this(wall, System::nanoTime);
    }

    SettledClock(final EpochClock wall, final NanoClock monotonic)
    {
        this.wall = wall;
        this.monotonic = monotonic;
        offsetMs = wall.time() - TimeUnit.NANOSECONDS.toMillis(monotonic.nanoTime());
    }

    @Override
    public synchronized long time()
    {
        final long runningMs = TimeUnit.NANOSECONDS.toMillis(monotonic.nanoTime());
        final long presentOffsetMs = wall.time() - runningMs;
        doubtedMs = isDoubting ? doubtedMs : runningMs;
        isDoubting = Math.abs(presentOffsetMs - offsetMs) > DAY_MS && runningMs - doubtedMs < DAY_MS;
        offsetMs = isDoubting ? offsetMs : presentOffsetMs;
        return runningMs + offsetMs;
    }
}
