package io.muster.node.limit;

import java.util.LinkedHashMap;
import java.util.Map;

/** A token bucket for each key, such as a network or a token. Its callers take turns. */
public final class KeyedRateLimit
{
    private final Map<Long, Long> fullNsByKey = new LinkedHashMap<>();
    private final RateLimit limit;
    private final int keysMax;

    /** @param keysMax keys that are remembered. The key that has been silent longest is forgotten first. */
    public KeyedRateLimit(final RateLimit limit, final int keysMax)
    {
        this.limit = limit;
        this.keysMax = keysMax;
    }

    /** Returns 0, or the time until a key has a token again. */
    public long waitNs(final long key, final long nowNs)
    {
        return Math.max(0, limit.waitNs(fullNsByKey.getOrDefault(key, nowNs), nowNs));
    }

    /** Takes a token if there is one. @return 0, or the time until the key has a token again. */
    public long tryTake(final long key, final long nowNs)
    {
        final long waitNs = waitNs(key, nowNs);
        take(key, nowNs, waitNs == 0 ? 1 : 0);
        return waitNs;
    }

    /** Takes tokens, also from an empty bucket. */
    public void take(final long key, final long nowNs, final int count)
    {
        final Long fullNs = fullNsByKey.remove(key);
        fullNsByKey.put(key, limit.take(fullNs == null ? nowNs : fullNs, nowNs, count));
        if (fullNsByKey.size() > keysMax)
        {
            fullNsByKey.remove(fullNsByKey.keySet().iterator().next());
        }
    }
}
