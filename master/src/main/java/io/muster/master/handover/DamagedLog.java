package io.muster.master.handover;

import io.muster.node.error.ErrorCode;
import org.agrona.ErrorHandler;

import java.util.concurrent.TimeUnit;

/**
 * Tells a leader to give way when its archive cannot replay a recording. A replica that needs those entries gets them
 * only from the leader, and would ask for them forever.
 * <p>
 * The archive's thread reports errors, and the service's thread owns the rest.
 */
public class DamagedLog
{
    /** Doubles with each handover, since the logs of the others may be damaged too. */
    private static final long PAUSE_MIN_NS = TimeUnit.SECONDS.toNanos(5);

    private volatile boolean isFound;
    private long pauseNs;
    private long gaveWayNs;

    /** Returns a handler for the archive's errors that passes them on. Aeron has no code for a wrong checksum. */
    public ErrorHandler before(final ErrorHandler next)
    {
        return (error) ->
        {
            if (String.valueOf(error.getMessage()).contains("CRC checksum mismatch"))
            {
                isFound = true;
            }
            next.onError(error);
        };
    }

    /** True if this replica is to start an election now, in which it is the last candidate. */
    boolean mustGiveWay(final boolean isLeader, final long nowNs)
    {
        if (isFound && !isLeader)
        {
            isFound = false;
        }

        return isFound && (pauseNs == 0 || nowNs - gaveWayNs >= pauseNs);
    }

    /** Records that the election was requested. Returns the warning for the operator. */
    String onGaveWay(final long nowNs)
    {
        isFound = false;
        gaveWayNs = nowNs;
        pauseNs = Math.max(PAUSE_MIN_NS, 2 * pauseNs);

        return ErrorCode.LEADER_LOG_DAMAGED.code() +
            " a recording that another replica needs has a wrong checksum on this disk, so another replica is to lead";
    }
}
