package io.muster.game.store;

/** The steps by which a node protects a spool that fills. Each includes the steps before it. */
public enum SpoolLevel
{
    NORMAL,
    /** A write has waited for more than a second. */
    DEGRADED,
    /** From 50 % of the limit, games that use the store get no new instances. */
    NO_INSTANCES,
    /** From 80 %, accounts cannot join such games. */
    NO_JOINS,
    /** At 100 %, or while the disk fails, instances that can write do not tick. */
    PAUSED;

    private static final long DEGRADED_MS = 1_000;

    static SpoolLevel of(final long bytes, final long bytesMax, final long oldestMs)
    {
        if (bytes >= bytesMax)
        {
            return PAUSED;
        }
        if (bytes * 5 >= bytesMax * 4)
        {
            return NO_JOINS;
        }
        if (bytes * 2 >= bytesMax)
        {
            return NO_INSTANCES;
        }
        return oldestMs > DEGRADED_MS ? DEGRADED : NORMAL;
    }
}
