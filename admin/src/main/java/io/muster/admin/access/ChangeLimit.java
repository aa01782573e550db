package io.muster.admin.access;

import io.muster.node.error.ErrorCode;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits the changes per token. Each token may request the changes of one minute at once; then they are spread evenly.
 * Any thread may use it.
 */
public final class ChangeLimit
{
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    /** The time at which the changes of a token until now would have ended if they had been spread evenly. */
    private final Map<Long, Long> endNsOf = new HashMap<>();
    private final long intervalNs;

    public ChangeLimit(final int changesPerMinute)
    {
        intervalNs = MINUTE_NS / changesPerMinute;
    }

    /** Counts a change. @throws RetryLaterException CHANGES_TOO_MANY. */
    public synchronized void onChange(final Caller caller, final long nowNs)
    {
        endNsOf.values().removeIf((endNs) -> endNs - nowNs <= 0);
        final long endNs = endNsOf.getOrDefault(caller.tokenId(), nowNs) + intervalNs;
        final long waitNs = endNs - nowNs - MINUTE_NS;
        if (waitNs > 0)
        {
            throw new RetryLaterException(ErrorCode.CHANGES_TOO_MANY.exception("the token " + caller.name() +
                " may request " + MINUTE_NS / intervalNs + " changes per minute"),
                TimeUnit.NANOSECONDS.toMillis(waitNs) + 1);
        }
        endNsOf.put(caller.tokenId(), endNs);
    }
}
