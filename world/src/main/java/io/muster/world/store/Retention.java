package io.muster.world.store;

/**
 * The entries that a list keeps. An append beyond the limit drops the oldest entries.
 *
 * @param keptMs the time after which an entry expires, or {@link #FOR_EVER}. No entry expires before an earlier entry.
 */
public record Retention(int entriesMax, long keptMs)
{
    public static final long FOR_EVER = Long.MAX_VALUE;

    public Retention
    {
        if (entriesMax < 1 || keptMs < 1)
        {
            throw new IllegalArgumentException("a list must keep at least one entry for some time");
        }
    }

    long expiresMs(final long nowMs)
    {
        return keptMs > FOR_EVER - nowMs ? FOR_EVER : nowMs + keptMs;
    }
}
