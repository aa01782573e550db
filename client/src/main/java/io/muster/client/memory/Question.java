package io.muster.client.memory;

import io.muster.client.state.PendingQuery;

/**
 * A request or a query without a reply.
 *
 * @deprecated Use {@link PendingQuery} or {@link io.muster.client.request.RequestWindow}.
 */
@Deprecated
public final class Question
{
    private final PendingQuery query = new PendingQuery();
    private long instanceId;

    public long ask(final int templateId, final long instanceId, final byte[] gameType, final int count)
    {
        if (!isPending())
        {
            this.instanceId = instanceId;
        }
        return query.start(templateId, gameType, count);
    }

    public long instanceId()
    {
        return instanceId;
    }

    public boolean isPending()
    {
        return query.isPending();
    }

    public boolean isPending(final long seq)
    {
        return query.isPending(seq);
    }

    public boolean isToBeSent(final long nowNs)
    {
        return query.isDue(nowNs);
    }

    public void onSent()
    {
        query.onSent();
    }

    public void sendAgain()
    {
        query.resend();
    }

    public void sendAgainAt(final long againNs)
    {
        query.resendAt(againNs);
    }

    public boolean onAnswer(final long seq)
    {
        return query.onResult(seq);
    }

    public void startAfter(final long seq)
    {
        query.startAfter(seq);
    }

    public long seq()
    {
        return query.seq();
    }

    public int templateId()
    {
        return query.templateId();
    }

    public byte[] gameType()
    {
        return query.gameType();
    }

    public int count()
    {
        return query.count();
    }
}
