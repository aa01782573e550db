package io.muster.node.limit;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket, represented by the time at which it will be full again (generic cell rate algorithm). The caller
 * stores that time; this record is the rule, which is stateless and shared by all threads.
 *
 * @param intervalNs time between two tokens.
 * @param burstNs    capacity of the bucket, as time.
 */
public record RateLimit(long intervalNs, long burstNs)
{
    /** Admits everything, also if the clock goes back. */
    public static final RateLimit NONE = new RateLimit(0, Long.MAX_VALUE / 2);

    /** Returns a limit with a rate per second, and a burst of two seconds' worth of tokens. */
    public static RateLimit perSecond(final int count)
    {
        return new RateLimit(TimeUnit.SECONDS.toNanos(1) / count, TimeUnit.SECONDS.toNanos(2));
    }

    /** Returns a limit of so many tokens in a period, of which {@code burst} may be taken at once. */
    public static RateLimit of(final int count, final Duration period, final int burst)
    {
        final long intervalNs = period.toNanos() / count;
        return new RateLimit(intervalNs, intervalNs * burst);
    }

    /** Returns a limit with a rate per minute, and a burst of one minute's worth of tokens. */
    public static RateLimit perMinute(final int count)
    {
        return new RateLimit(TimeUnit.MINUTES.toNanos(1) / count, TimeUnit.MINUTES.toNanos(1));
    }

    /** Returns the rate, rounded down. */
    public int countPerSecond()
    {
        return (int)(TimeUnit.SECONDS.toNanos(1) / intervalNs);
    }

    /** True if a token is available. @param fullNs time at which the bucket will be full. */
    public boolean admits(final long fullNs, final long nowNs)
    {
        return waitNs(fullNs, nowNs) <= 0;
    }

    /** Returns the time until a token is available, or at most 0 if there is one. The bucket may be overdrawn. */
    public long waitNs(final long fullNs, final long nowNs)
    {
        return fullNs - nowNs + intervalNs - burstNs;
    }

    /** Takes a token, and returns the time at which the bucket will be full. */
    public long take(final long fullNs, final long nowNs)
    {
        return take(fullNs, nowNs, 1);
    }

    /** Takes several tokens, and returns the time at which the bucket will be full. */
    public long take(final long fullNs, final long nowNs, final int count)
    {
        return (fullNs - nowNs > 0 ? fullNs : nowNs) + count * intervalNs;
    }
}
