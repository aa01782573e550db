package io.muster.session.overload;

/** The last time at which an event loop was overloaded. The loops write it, and the agent reads it. */
public final class Overload
{
    private static final long NEVER = Long.MIN_VALUE;

    private final boolean isWatched;
    private volatile long lastNs = NEVER;

    /** @param isWatched false if no loop reports to this object, so that nobody must wait. */
    public Overload(final boolean isWatched)
    {
        this.isWatched = isWatched;
    }

    boolean isWatched()
    {
        return isWatched;
    }

    public void record(final long nowNs)
    {
        lastNs = nowNs;
    }

    long sinceNs(final long nowNs)
    {
        final long seenNs = lastNs;
        return seenNs == NEVER ? Long.MAX_VALUE : Math.max(0, nowNs - seenNs);
    }
}
