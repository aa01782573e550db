package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.game.limit.CallRules;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;

import java.util.List;

/** The rules for a hook, a timer, a send, a visit and a job. Nobody waits for the reply. */
record HookPolicy(ServiceParts parts, Request request) implements CallPolicy
{
    @Override
    public boolean followsWelcome()
    {
        return request.trigger() != Trigger.ACCOUNT_DELETED;
    }

    /**
     * A timer, a send or the end of a match may stand for goods, so a balance must not use it up. A visit is left out,
     * since a few accounts that cannot pay would stop it for all.
     */
    @Override
    public Reply onRefused(final Reply refusal, final Run runOrNull)
    {
        final boolean mayCarryGoods =
            request.work() != null && (request.trigger() == Trigger.TIMER || request.trigger() == Trigger.MATCH_ENDED);
        return mayCarryGoods && runOrNull != null &&
            CallRules.awaitsBalance(refusal.code().name(), runOrNull.has(EffectKind.ACCEPT)) ?
            new Reply(RefusalCode.CALL_FAILED, "the method is refused with " + refusal.code(), refusal.callId()) :
            refusal;
    }

    /** A job stores its next timer. */
    @Override
    public List<Change> changesFor(final Books books, final Reply reply)
    {
        final Catalog.Method job =
            request.trigger() == Trigger.JOB ? parts.catalog.find(Trigger.JOB, request.name()) : null;
        return job == null ? List.of() : List.of(Jobs.next(job, parts.environment, parts.nowMs()));
    }

    /** A visit has no document that its commit could delete. It leaves the receipt that its inbox would have left. */
    @Override
    public Commit.Receipt receiptOf(final Reply reply)
    {
        return request.list() == null ? null : Inboxes.receiptOf(request.receipt());
    }
}
