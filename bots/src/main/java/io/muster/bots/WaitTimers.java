package io.muster.bots;

import io.muster.bots.load.ResponseKind;

/**
 * Measures how long one player waits for a login, the reply to its request, the result of its query, and the next
 * output of a ticking game. {@link PlayerMetrics} receives each completed wait.
 */
final class WaitTimers
{
    private static final long NONE = Long.MIN_VALUE;

    private final PlayerMetrics metrics;
    private long entrySinceNs = NONE;
    private long requestSinceNs = NONE;
    private long querySinceNs = NONE;
    private long silentSinceNs = NONE;

    WaitTimers(final PlayerMetrics metrics)
    {
        this.metrics = metrics;
    }

    /** A login started, or a connection was lost. Further attempts continue the same wait. */
    void onLoginStarted(final long nowNs)
    {
        entrySinceNs = entrySinceNs == NONE ? nowNs : entrySinceNs;
    }

    void onLoginFinished(final long nowNs)
    {
        report(ResponseKind.LOGIN, entrySinceNs, nowNs);
        entrySinceNs = NONE;
    }

    void onRequestSent(final long nowNs)
    {
        requestSinceNs = nowNs;
    }

    void onReply(final long nowNs)
    {
        report(ResponseKind.REQUEST, requestSinceNs, nowNs);
        requestSinceNs = NONE;
    }

    /** A query was sent. A repetition after a refusal continues the same wait. */
    void onQuerySent(final long nowNs)
    {
        querySinceNs = querySinceNs == NONE ? nowNs : querySinceNs;
    }

    void onQueryResult(final long nowNs)
    {
        report(ResponseKind.QUERY, querySinceNs, nowNs);
        querySinceNs = NONE;
    }

    /** Outputs of a ticking game are expected from now on. Further calls have no effect. */
    void onOutputExpected(final long nowNs)
    {
        silentSinceNs = silentSinceNs == NONE ? nowNs : silentSinceNs;
    }

    /** An output arrived. No further one is expected after the last output of a game. */
    void onOutput(final long nowNs, final boolean isLast)
    {
        onOutputsEnded(nowNs, true);
        silentSinceNs = isLast ? NONE : nowNs;
    }

    /** @param counts true if the game was running and the player attached during the whole time. */
    void onOutputsEnded(final long nowNs, final boolean counts)
    {
        if (silentSinceNs != NONE && counts)
        {
            metrics.onOutputGap(silentSinceNs, nowNs);
        }
        silentSinceNs = NONE;
    }

    /** The user has changed; there will be no replies to pending requests. */
    void cancelPending()
    {
        requestSinceNs = NONE;
        querySinceNs = NONE;
        silentSinceNs = NONE;
    }

    /** Ends all pending waits. */
    void close(final long nowNs)
    {
        onLoginFinished(nowNs);
        onReply(nowNs);
        onQueryResult(nowNs);
        onOutputsEnded(nowNs, true);
    }

    private void report(final ResponseKind kind, final long sinceNs, final long nowNs)
    {
        if (sinceNs != NONE)
        {
            metrics.onWait(sinceNs, nowNs);
            metrics.load.onResponse(kind, nowNs - sinceNs);
        }
    }
}
