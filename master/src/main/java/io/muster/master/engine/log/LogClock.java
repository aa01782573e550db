package io.muster.master.engine.log;

/**
 * The engine's only clock. It advances by the differences between successive timestamps of the log.
 * <p>
 * Timestamps come from the leader's wall clock, which may be wrong and which changes with the leader. A difference
 * therefore counts in full only if a running leader can produce it, from 0 to silenceMaxMs. Any other difference is a
 * change of clocks or an outage of the master, and counts as one tick. Thus leases and grace times do not expire after
 * a jump ahead, and do not stop while a new leader's clock is behind the previous one.
 */
public final class LogClock
{
    /** Time between two ticks of the log, in milliseconds. */
    public static final long TICK_MS = 100;

    private long silenceMaxMs;
    private long timestampMs;
    private long nowMs;

    /** @param silenceMaxMs the longest difference that counts in full. */
    public LogClock(final long silenceMaxMs)
    {
        this.silenceMaxMs = silenceMaxMs;
    }

    /** Sets the longest difference that counts in full, in milliseconds. */
    public void silenceMax(final long newSilenceMaxMs)
    {
        silenceMaxMs = newSilenceMaxMs;
    }

    /** Advances to the timestamp of the next entry of the log. */
    public void advance(final long entryTimestampMs)
    {
        nowMs += countedMs(entryTimestampMs - timestampMs, silenceMaxMs);
        timestampMs = entryTimestampMs;
    }

    /** Returns the time to count for a difference between two successive timestamps, in milliseconds. */
    public static long countedMs(final long differenceMs, final long silenceMaxMs)
    {
        return differenceMs >= 0 && differenceMs <= silenceMaxMs ? differenceMs : Math.min(TICK_MS, silenceMaxMs);
    }

    /** Returns the time counted since the log began, in milliseconds. */
    public long nowMs()
    {
        return nowMs;
    }

    /** Returns the timestamp of the last entry of the log. */
    public long timestampMs()
    {
        return timestampMs;
    }

    /** Restores the clock from a snapshot. */
    public void restore(final long snapshotTimestampMs, final long snapshotNowMs)
    {
        timestampMs = snapshotTimestampMs;
        nowMs = snapshotNowMs;
    }
}
