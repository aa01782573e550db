package io.muster.world.service;

import io.muster.world.store.Commit;

/** The rules for a call whose caller waits for the reply: a player, a backend, or a feature that has a text checked. */
record CallerPolicy(Request request) implements CallPolicy
{
    @Override
    public boolean followsWelcome()
    {
        return !request.isCheck();
    }

    /** The refusal of a player is always stored, or a late copy of the call could still succeed. */
    @Override
    public Keeping keepingOf(final Reply refusal)
    {
        if (request.isCheck())
        {
            return Keeping.NONE;
        }
        return request.isOfBackend() && refusal.mayPass() ? Keeping.SEARCHED : Keeping.STORED;
    }

    @Override
    public Commit.Receipt receiptOf(final Reply reply)
    {
        return Request.receiptOf(request.list(), request.receipt(), reply.toReceipt(request.digest()));
    }
}
