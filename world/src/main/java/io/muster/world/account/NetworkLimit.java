package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.limit.KeyedRateLimit;
import io.muster.node.limit.RateLimit;
import io.muster.world.link.Caller;
import org.agrona.concurrent.EpochClock;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A limit on events of one IPv4 address or IPv6 network, in the memory of one node. A network may use the whole limit
 * at once, and regains it over ten minutes. Any thread may call the methods.
 */
final class NetworkLimit
{
    private static final Duration PERIOD = Duration.ofMinutes(10);
    /** Networks that are remembered, and requests. The oldest is forgotten first. */
    private static final int ENTRIES_MAX = 32_768;
    private static final int LOOPBACK_PREFIX = 127;

    private final Set<Long> counted = new LinkedHashSet<>();
    private final KeyedRateLimit limit;
    private final RefusalCode code;
    private final EpochClock clock;

    private long wallMs;
    private long elapsedNs;

    /** @param eventsMax 0 for no limit. */
    NetworkLimit(final int eventsMax, final RefusalCode code, final EpochClock clock)
    {
        limit = new KeyedRateLimit(
            eventsMax == 0 ? RateLimit.NONE : RateLimit.of(eventsMax, PERIOD, eventsMax), ENTRIES_MAX);
        this.code = code;
        this.clock = clock;
    }

    /** True for 127.0.0.0/8, and for the network of ::1. */
    static boolean isLoopback(final Caller call)
    {
        return networkOf(call) == 0 || networkOf(call) >>> 24 == LOOPBACK_PREFIX;
    }

    /** Refuses a call if its network has used up the limit. */
    synchronized void check(final Caller call)
    {
        final long nowMs = clock.time();
        final long waitNs = limit.waitNs(networkOf(call), elapsedNs(nowMs));
        if (waitNs > 0)
        {
            throw new AccountRefusal(code, nowMs + TimeUnit.NANOSECONDS.toMillis(waitNs - 1) + 1, "");
        }
    }

    /**
     * Counts an event, unless it is a repeat.
     *
     * @param contents a digest of the request, since a player may use one call id for different requests.
     */
    synchronized void count(final Caller call, final long contents)
    {
        if (counted.add(requestOf(call, contents)))
        {
            limit.take(networkOf(call), elapsedNs(clock.time()), 1);
            trim(counted);
        }
    }

    /** Checks and counts an event. The repeat of a counted event passes. */
    synchronized void take(final Caller call, final long contents)
    {
        if (!counted.contains(requestOf(call, contents)))
        {
            check(call);
            count(call, contents);
        }
    }

    /** Leaves out each step back of the wall clock, which would use up the limits for its whole length. */
    private long elapsedNs(final long nowMs)
    {
        elapsedNs += TimeUnit.MILLISECONDS.toNanos(Math.max(0, nowMs - wallMs));
        wallMs = nowMs;
        return elapsedNs;
    }

    static long networkOf(final Caller call)
    {
        return call.networkHigh() ^ call.networkLow();
    }

    private static long requestOf(final Caller call, final long contents)
    {
        return Digests.of(Digests.of(call), contents);
    }

    private static void trim(final Set<Long> oldestFirst)
    {
        if (oldestFirst.size() > ENTRIES_MAX)
        {
            oldestFirst.remove(oldestFirst.iterator().next());
        }
    }
}
