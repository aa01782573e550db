package io.muster.codecs.match;

import java.util.concurrent.TimeUnit;

/**
 * The time of the log as a node estimates it, in which tickets age. It never goes back. It stops soon after the master
 * does, so no ticket times out in an outage.
 */
public final class TicketClock
{
    /** Time between two LogTime events. */
    public static final long INTERVAL_MS = 5_000;
    private static final long AHEAD_MAX_MS = INTERVAL_MS + 1_000;

    private long reportedMs;
    private long reportedNs;
    private long nowMs;

    public void onLogTime(final long logMs, final long nowNs)
    {
        // The log of a restored cluster has an earlier time.
        nowMs = logMs < reportedMs || reportedMs == 0 ? logMs : nowMs;
        reportedMs = logMs;
        reportedNs = nowNs;
    }

    public long nowMs(final long nowNs)
    {
        nowMs = Math.max(nowMs, reportedMs + Math.min(AHEAD_MAX_MS, TimeUnit.NANOSECONDS.toMillis(nowNs - reportedNs)));
        return nowMs;
    }
}
