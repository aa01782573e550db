package io.muster.bots.realm;

import java.util.concurrent.TimeUnit;

/** Tells a realm that makes no transfers from a server that is away, since two restarts in a row are no stall. */
final class StallWatch
{
    static final long STALL_NS = TimeUnit.SECONDS.toNanos(90);

    private long connectedNs;
    private long awayNs;

    /** Counts an interval. @param isConnected true if any bot is connected. */
    void pass(final long intervalNs, final boolean isConnected, final boolean hadTransfer)
    {
        connectedNs = hadTransfer ? 0 : connectedNs + (isConnected ? intervalNs : 0);
        awayNs = isConnected ? 0 : awayNs + intervalNs;
    }

    boolean isStalled()
    {
        return connectedNs >= STALL_NS || awayNs >= STALL_NS;
    }

    /** Returns what the bots lack, once they are stalled. */
    String sentence()
    {
        return "no " + (awayNs >= STALL_NS ? "connection" : "transfer") + " for " +
            TimeUnit.NANOSECONDS.toSeconds(STALL_NS) + " s";
    }
}
