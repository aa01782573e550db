package io.muster.admin.access;

import io.muster.node.error.ErrorCode;
import io.muster.node.limit.KeyedRateLimit;
import io.muster.node.limit.RateLimit;

import java.util.concurrent.TimeUnit;

/**
 * Limits the changes per token. Each token may request the changes of one minute at once; then they are spread evenly.
 * Any thread may use it.
 */
public final class ChangeLimit
{
    private static final int TOKENS_MAX = 65_536;

    private final KeyedRateLimit limit;
    private final int changesPerMinute;

    public ChangeLimit(final int changesPerMinute)
    {
        this.changesPerMinute = changesPerMinute;
        limit = new KeyedRateLimit(RateLimit.perMinute(changesPerMinute), TOKENS_MAX);
    }

    /** Counts a change. @throws RetryLaterException CHANGES_TOO_MANY. */
    public synchronized void onChange(final Caller caller, final long nowNs)
    {
        final long waitNs = limit.tryTake(caller.tokenId(), nowNs);
        if (waitNs > 0)
        {
            throw new RetryLaterException(ErrorCode.CHANGES_TOO_MANY.exception("the token " + caller.name() +
                " may request " + changesPerMinute + " changes per minute"), TimeUnit.NANOSECONDS.toMillis(waitNs) + 1);
        }
    }
}
