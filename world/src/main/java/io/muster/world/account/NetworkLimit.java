package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import org.agrona.concurrent.EpochClock;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A limit on events of one IPv4 address or IPv6 network, in the memory of one node. A network may use the whole limit
 * at once, and regains it over ten minutes. Any thread may call the methods.
 */
final class NetworkLimit
{
    private static final long PERIOD_MS = TimeUnit.MINUTES.toMillis(10);
    /** Networks that are remembered, and requests. The oldest is forgotten first. */
    private static final int ENTRIES_MAX = 32_768;
    private static final int LOOPBACK_PREFIX = 127;

    private final Map<Long, Long> regainedMsByNetwork = new LinkedHashMap<>();
    private final Set<Long> counted = new LinkedHashSet<>();
    private final long intervalMs;
    private final long burstMs;
    private final RefusalCode code;
    private final EpochClock clock;

    /** @param eventsMax 0 for no limit. */
    NetworkLimit(final int eventsMax, final RefusalCode code, final EpochClock clock)
    {
        intervalMs = eventsMax == 0 ? 0 : PERIOD_MS / eventsMax;
        burstMs = intervalMs * (eventsMax - 1);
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
        final long untilMs = regainedMsByNetwork.getOrDefault(networkOf(call), 0L) - burstMs;
        if (clock.time() < untilMs)
        {
            throw new AccountRefusal(code, untilMs, "");
        }
    }

    /**
     * Counts an event, unless it is a repeat.
     *
     * @param contents a digest of the request, since a player may use one call id for different requests.
     */
    synchronized void count(final Caller call, final long contents)
    {
        if (intervalMs != 0 && counted.add(requestOf(call, contents)))
        {
            final Long regainedMs = regainedMsByNetwork.remove(networkOf(call));
            regainedMsByNetwork.put(
                networkOf(call), Math.max(regainedMs == null ? 0 : regainedMs, clock.time()) + intervalMs);
            trim(counted);
            trim(regainedMsByNetwork.keySet());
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
