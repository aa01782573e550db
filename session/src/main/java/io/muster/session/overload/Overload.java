package io.muster.session.overload;

/** The last times at which an event loop was half full and overloaded. The loops write, and the agent reads. */
public final class Overload
{
    public final WorkerLoad workers = new WorkerLoad();

    private static final long NEVER = Long.MIN_VALUE;

    private final boolean isWatched;
    private volatile long lastNs = NEVER;
    private volatile long halfFullNs = NEVER;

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

    /** Records that twice the seats would be an overload. */
    void recordHalfFull(final long nowNs)
    {
        halfFullNs = nowNs;
    }

    long sinceNs(final long nowNs)
    {
        return elapsedNs(lastNs, nowNs);
    }

    long sinceHalfFullNs(final long nowNs)
    {
        return elapsedNs(halfFullNs, nowNs);
    }

    private static long elapsedNs(final long seenNs, final long nowNs)
    {
        return seenNs == NEVER ? Long.MAX_VALUE : Math.max(0, nowNs - seenNs);
    }
}
