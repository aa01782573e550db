package io.muster.session.limit;

import io.muster.node.limit.RateLimit;
import org.agrona.collections.Long2LongHashMap;

/**
 * The rate at which the players of each network may do something: of an IPv4 address, or of an IPv6 network (/64).
 * Networks below their rate take no memory for long. Not thread-safe.
 */
final class NetworkRates
{
    private static final int NETWORKS_MIN = 1_024;

    private final RateLimit rate;
    /** For each network the time at which its token bucket will be full. */
    private final Long2LongHashMap fullNs = new Long2LongHashMap(2 * NETWORKS_MIN, 0.65f, Long.MIN_VALUE);
    private int networksMax = NETWORKS_MIN;

    NetworkRates(final RateLimit rate)
    {
        this.rate = rate;
    }

    /** Takes a token of a network. Returns false if there is none. */
    boolean take(final long network, final long nowNs)
    {
        final long known = fullNs.get(network);
        final long networkFullNs = known == Long.MIN_VALUE ? nowNs : known;
        if (!rate.admits(networkFullNs, nowNs))
        {
            return false;
        }
        fullNs.put(network, rate.take(networkFullNs, nowNs));
        if (fullNs.size() > networksMax)
        {
            removeFull(nowNs);
        }
        return true;
    }

    /** Returns a token that a network has taken. */
    void giveBack(final long network)
    {
        final long known = fullNs.get(network);
        if (known != Long.MIN_VALUE)
        {
            fullNs.put(network, known - rate.intervalNs());
        }
    }

    private void removeFull(final long nowNs)
    {
        final Long2LongHashMap.EntryIterator entries = fullNs.entrySet().iterator();
        while (entries.hasNext())
        {
            entries.next();
            if (entries.getLongValue() - nowNs <= 0)
            {
                entries.remove();
            }
        }
        networksMax = Math.max(NETWORKS_MIN, 2 * fullNs.size());
    }

    /** Returns the number of networks that take memory. */
    int size()
    {
        return fullNs.size();
    }
}
