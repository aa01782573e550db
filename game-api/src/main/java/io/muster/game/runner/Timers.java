package io.muster.game.runner;

import java.util.Arrays;

/**
 * The timers of one game by number. The arrays grow to the highest number that was ever set, and only then allocate.
 */
public final class Timers
{
    /** No timer. */
    public static final int NONE = -1;

    private static final int CAPACITY_MIN = 8;
    private static final long NEVER = Long.MAX_VALUE;

    private long[] dueTicks = {};
    private int[] periods = {};
    /** Lower bound of all due ticks. */
    private long earliestDueTick = NEVER;

    /** Returns the tick at which a timer is due; 0 when it is not set. */
    public long dueTick(final int timer)
    {
        return timer < dueTicks.length ? dueTicks[timer] : 0;
    }

    /** Returns the interval of a repeated timer in ticks; 0 when it is called once. */
    public int period(final int timer)
    {
        return timer < periods.length ? periods[timer] : 0;
    }

    /** Returns the number of timers that are set. */
    public int count()
    {
        int count = 0;
        for (final long dueTick : dueTicks)
        {
            count += dueTick == 0 ? 0 : 1;
        }
        return count;
    }

    /** Copies all timers from another game. */
    public void restore(final Timers from)
    {
        dueTicks = from.dueTicks.clone();
        periods = from.periods.clone();
        earliestDueTick = from.earliestDueTick;
    }

    /** Sets a timer. Also restores values that {@link #dueTick} and {@link #period} returned. */
    public void set(final int timer, final long dueTick, final int period)
    {
        if (timer >= dueTicks.length)
        {
            int length = CAPACITY_MIN;
            while (length <= timer)
            {
                length *= 2;
            }
            dueTicks = Arrays.copyOf(dueTicks, length);
            periods = Arrays.copyOf(periods, length);
        }
        dueTicks[timer] = dueTick;
        periods[timer] = period;
        earliestDueTick = Math.min(earliestDueTick, dueTick);
    }

    void cancel(final int timer)
    {
        if (timer < dueTicks.length)
        {
            dueTicks[timer] = 0;
        }
    }

    /**
     * Returns the next timer that is due at a tick, or {@link #NONE}. The earliest comes first, then the lowest number.
     */
    public int nextDue(final long tick)
    {
        if (tick < earliestDueTick)
        {
            return NONE;
        }
        int next = NONE;
        long earliest = NEVER;
        for (int i = 0; i < dueTicks.length; i++)
        {
            if (dueTicks[i] != 0 && dueTicks[i] < earliest)
            {
                earliest = dueTicks[i];
                next = i;
            }
        }
        earliestDueTick = earliest;
        return earliest <= tick ? next : NONE;
    }

    /** Clears a timer that is being called, or schedules its next call after this tick. */
    void reschedule(final int timer, final long tick)
    {
        final int period = periods[timer];
        dueTicks[timer] = period == 0 ? 0 :
            dueTicks[timer] + ((tick - dueTicks[timer]) / period + 1) * period;
    }
}
