package io.muster.client.state;

/** The pending query of a player. Only one is possible at a time; it is sent again with the same number. */
public final class PendingQuery
{
    private static final long NEVER = Long.MAX_VALUE;

    private long seq;
    private int templateId;
    private boolean isSent;
    private long resendNs;

    /**
     * Starts a query.
     *
     * @return its number, or 0 if another one is pending.
     */
    public long start(final int templateId)
    {
        if (isPending())
        {
            return 0;
        }
        this.templateId = templateId;
        isSent = false;
        resendNs = NEVER;
        return ++seq;
    }

    /** True if a query is pending. */
    public boolean isPending()
    {
        return templateId != 0;
    }

    /** True if the query with this number is pending. */
    public boolean isPending(final long seq)
    {
        return isPending() && this.seq == seq;
    }

    /** True if the query must be sent now. */
    public boolean isDue(final long nowNs)
    {
        return isPending() && (!isSent || (resendNs != NEVER && nowNs - resendNs >= 0));
    }

    /** The query was sent. */
    public void onSent()
    {
        isSent = true;
        resendNs = NEVER;
    }

    /** Sends the query again as soon as possible. */
    public void resend()
    {
        isSent = false;
    }

    /** Sends the query again at this time, unless there is a result before. */
    public void resendAt(final long resendNs)
    {
        this.resendNs = resendNs;
    }

    /**
     * Handles a result.
     *
     * @return true if it belongs to the pending query, which is then complete.
     */
    public boolean onResult(final long seq)
    {
        final boolean isResult = isPending(seq);
        if (isResult)
        {
            templateId = 0;
        }
        return isResult;
    }

    /** Drops the pending query. The next one has the following number. */
    public void startAfter(final long seq)
    {
        templateId = 0;
        this.seq = seq;
    }

    /** Returns the number of the pending query, or of the last one. */
    public long seq()
    {
        return seq;
    }

    /** Returns the template id of the query message, or 0 if none is pending. */
    public int templateId()
    {
        return templateId;
    }
}
