package io.muster.session.feature;

import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * The time of the current duty cycle. The agent reads both clocks once a cycle, so everything in a cycle sees the same
 * time. Owned by the session agent's thread.
 */
public final class CycleClock implements NanoClock, EpochClock
{
    private final NanoClock nanoClock;
    private final EpochClock epochClock;
    private long nowNs;
    private long nowMs;

    /** Reads both clocks for the first time. */
    public CycleClock(final NanoClock nanoClock, final EpochClock epochClock)
    {
        this.nanoClock = nanoClock;
        this.epochClock = epochClock;
        update();
    }

    @Override
    public long nanoTime()
    {
        return nowNs;
    }

    @Override
    public long time()
    {
        return nowMs;
    }

    /** Starts a cycle. */
    public void update()
    {
        nowNs = nanoClock.nanoTime();
        nowMs = epochClock.time();
    }
}
