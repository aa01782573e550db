package io.muster.world.sql;

import java.util.concurrent.TimeUnit;

/** The failures of a database whose servers fail one by one, as an outage with a beginning and an end. */
public final class PartialOutage
{
    /** The time without a failure after which the outage is over. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(10);

    private volatile String reason;
    private long lastNs;

    /** Notes a failure. @return true if an outage begins with it. */
    public synchronized boolean begins(final String newReason)
    {
        final boolean isFirst = reason == null;
        reason = newReason;
        lastNs = System.nanoTime();
        return isFirst;
    }

    /** True once for each outage, when it is over. */
    public synchronized boolean ends()
    {
        final boolean isOver = reason != null && System.nanoTime() - lastNs >= QUIET_NS;
        reason = isOver ? null : reason;
        return isOver;
    }

    /** Returns the latest reason, or null outside an outage. */
    public String reason()
    {
        return reason;
    }
}
