package io.muster.master.clock;

import io.muster.node.error.ErrorCode;
import org.agrona.concurrent.EpochClock;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Warns the operator if this replica leads and its wall clock differs much from the log's time. The timestamps of the
 * log come from its leader, so a follower compares the clocks of two machines. It reports the difference only when it
 * becomes the leader, so that there is one warning instead of three.
 * <p>
 * During a replay, or without a leader, the difference changes all the time. It is due to the clocks only if it remains
 * the same. A replica that stays behind the log sees too large a difference, so the least one of a term counts.
 */
public final class ClockWatch
{
    private static final long FAR_MS = TimeUnit.SECONDS.toMillis(5);
    private static final long JITTER_MS = 500;
    private static final long STABLE_NS = TimeUnit.SECONDS.toNanos(1);

    private final EpochClock wallClock;
    private final Consumer<String> warnings;
    private long timestampMs;
    private boolean isTickNew;
    private long differenceMs;
    private long sinceNs;
    private boolean isTermNew = true;
    private long leastMs;
    private long stableMs;
    private long reportedMs;

    /**
     * Creates a watch that has not received a tick.
     *
     * @param wallClock of this machine.
     * @param warnings  receives a code and a sentence for the operator.
     */
    public ClockWatch(final EpochClock wallClock, final Consumer<String> warnings)
    {
        this.wallClock = wallClock;
        this.warnings = warnings;
    }

    /** Notes that another clock may stamp the ticks from here on. */
    public void onTerm()
    {
        isTermNew = true;
    }

    /** Notes the timestamp of a tick of the log. */
    public void onTick(final long tickTimestampMs)
    {
        timestampMs = tickTimestampMs;
        isTickNew = true;
    }

    /** Compares the clocks after a tick. Warns if this replica leads and the difference is new. */
    public int poll(final boolean isLeader, final long nowNs)
    {
        if (!isTickNew)
        {
            return 0;
        }
        isTickNew = false;
        compare(nowNs);
        if (isLeader && Math.abs(stableMs - reportedMs) >= FAR_MS)
        {
            report();
        }
        return 1;
    }

    private void compare(final long nowNs)
    {
        // The log's time is monotonic in a term, and so is this one. The wall clock may be set at any time.
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(nowNs);
        final long newDifferenceMs = nowMs - timestampMs;
        if (Math.abs(newDifferenceMs - differenceMs) > JITTER_MS)
        {
            differenceMs = newDifferenceMs;
            sinceNs = nowNs;
        }
        else if (nowNs - sinceNs >= STABLE_NS)
        {
            leastMs = isTermNew ? differenceMs : Math.min(leastMs, differenceMs);
            isTermNew = false;
            stableMs = wallClock.time() - nowMs + leastMs;
        }
    }

    private void report()
    {
        reportedMs = stableMs;
        if (Math.abs(stableMs) >= FAR_MS)
        {
            warnings.accept(ErrorCode.CLOCK_DIFFERS.code() + " the wall clock of this replica, which leads, is " +
                TimeUnit.MILLISECONDS.toSeconds(Math.abs(stableMs)) + " s " + (stableMs > 0 ? "ahead of" : "behind") +
                " the log's time; leases and timeouts are not affected; synchronize the clocks of all masters");
        }
    }
}
