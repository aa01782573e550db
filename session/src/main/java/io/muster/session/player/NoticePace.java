package io.muster.session.player;

import java.util.concurrent.TimeUnit;

/** Spreads notices over time, since each makes its player read. A node sends 1,000 a second of one kind. */
public final class NoticePace
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private long pacedNs;

    public NoticePace(final long nowNs)
    {
        pacedNs = nowNs;
    }

    /** Counts a notice, or returns false if it must wait. */
    public boolean admits(final long nowNs)
    {
        if (nowNs - pacedNs < 0)
        {
            return false;
        }
        pacedNs = nowNs - Math.min(nowNs - pacedNs, BURST_NS) + INTERVAL_NS;
        return true;
    }
}
