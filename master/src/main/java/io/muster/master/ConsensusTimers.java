package io.muster.master;

import java.util.concurrent.TimeUnit;

/**
 * The next timer of a consensus module that only replicates the log. Aeron does not expose its deadlines, so this class
 * follows them, and the driver's thread sleeps until one is due. All times are those of the module's clock.
 * <p>
 * A leader has two timers: the tick, and the heartbeat after a commit or another heartbeat. A follower needs none,
 * since it replies when the leader's heartbeat wakes it. Both stop relying on this as soon as the other replicas are
 * silent, which is long before a timeout.
 */
final class ConsensusTimers
{
    /** A follower sleeps this much longer than the interval of heartbeats. */
    private static final long HEARTBEAT_LATE_MS = 10;

    private final long intervalMs;
    private final long silenceMaxMs;
    private final boolean hasPeers;

    private long receivedMs;
    private long heartbeatMs;

    ConsensusTimers(final long leaderIntervalNs, final long leaderTimeoutNs, final boolean hasPeers)
    {
        intervalMs = TimeUnit.NANOSECONDS.toMillis(leaderIntervalNs);
        silenceMaxMs = TimeUnit.NANOSECONDS.toMillis(leaderTimeoutNs) / 2;
        this.hasPeers = hasPeers;
    }

    /** Records a new commit position, which the leader has sent in place of a heartbeat. */
    void onCommit(final long nowMs)
    {
        heartbeatMs = nowMs;
    }

    /** Records a message of another consensus module. */
    void onReceived(final long nowMs)
    {
        receivedMs = nowMs;
    }

    /**
     * Returns the time until the next timer, or 0 if it is not known. Called before each sleep.
     *
     * @param tickMs the time of the next tick.
     */
    long untilNextNs(final long nowMs, final boolean isLeader, final long tickMs)
    {
        heartbeatMs = nowMs > heartbeatMs + intervalMs ? nowMs : heartbeatMs;
        final long ownMs = isLeader ? Math.min(tickMs, heartbeatMs + intervalMs) :
            nowMs + intervalMs + HEARTBEAT_LATE_MS;
        final long dueMs = hasPeers ? Math.min(ownMs, receivedMs + silenceMaxMs) : tickMs;
        return TimeUnit.MILLISECONDS.toNanos(Math.max(0, dueMs + 1 - nowMs));
    }
}
