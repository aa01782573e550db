package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.world.store.Change;
import io.muster.world.store.ListEntry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Applies several questions or sends to one owner with one read and one commit. The methods run one after the other on
 * an {@link OwnerDraft}, and no reply leaves before the commit. If the store refuses the batch, each call runs alone.
 */
final class CallBatch
{
    static final int CALLS_MAX = ListEntry.APPENDED_MAX;
    /** No further method starts after this time, so that slow methods do not hold back the earlier replies. */
    private static final long OPEN_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<ServiceCall> calls = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private final ServiceParts parts;
    private final List<Request> requests;
    private final long owner;
    private final long beganNs;
    private final boolean isOfQuestions;

    CallBatch(final ServiceParts parts, final List<Request> requests)
    {
        this.parts = parts;
        this.requests = requests;
        owner = requests.getFirst().owner();
        isOfQuestions = requests.getFirst().question() != null;
        beganNs = parts.agent.nowNs();
    }

    /**
     * Returns the replies to the first requests, at least one. No send follows a refusal that may pass, since it would
     * overtake the refused one. The future never fails.
     */
    CompletableFuture<List<Reply>> start()
    {
        return Wants.readFor(parts, requests).thenCompose((base) ->
        {
            if (!base.isWhole())
            {
                return base.state().code() == RefusalCode.STORE_AWAY ? away() : runAlone(requests.size());
            }
            final OwnerDraft draft = new OwnerDraft(base);
            final List<Change> unfinished = parts.deliveries.unfinished(Books.of(base.state()));
            return run(draft, requests.size()).thenCompose((ignored) -> commit(draft, unfinished));
        }).exceptionally((error) -> List.of(Reply.of(RefusalCode.STORE_REJECTED)));
    }

    /** A call that leaves the draft ends the batch, and is the first of the next one. */
    private CompletableFuture<List<Reply>> run(final OwnerDraft draftOrNull, final int count)
    {
        if (replies.size() == count || !replies.isEmpty() && (!isOfQuestions && replies.getLast().mayPass() ||
            draftOrNull != null && parts.agent.nowNs() - beganNs > OPEN_NS))
        {
            return Futures.of(replies);
        }
        final ServiceCall next = new ServiceCall(parts, requests.get(replies.size()), draftOrNull);
        return next.start().thenCompose((reply) ->
        {
            if (draftOrNull != null && reply.callId() == 0)
            {
                return Futures.of(replies);
            }
            calls.add(next);
            replies.add(reply);
            return run(draftOrNull, count);
        });
    }

    private CompletableFuture<List<Reply>> commit(final OwnerDraft draft, final List<Change> unfinished)
    {
        if (draft.commits.isEmpty())
        {
            calls.forEach(ServiceCall::onEnded);
            return replies.isEmpty() ? runAlone(1) : Futures.of(replies);
        }
        return parts.store.commit(draft.toCommit()).thenCompose((outcome) ->
        {
            if (outcome.code() != RefusalCode.NONE || outcome.earlier() != null)
            {
                return outcome.code() == RefusalCode.STORE_AWAY ? away() : runAlone(replies.size());
            }
            final List<Plan> plans = calls.stream().map(ServiceCall::applied).filter(Objects::nonNull).toList();
            parts.deliveries.deliverAfter(
                owner, unfinished, plans.stream().flatMap((it) -> it.ready.stream()).toList());
            plans.forEach(Plan::startWaitingWork);
            calls.forEach(ServiceCall::onEnded);
            return Futures.of(replies);
        });
    }

    private CompletableFuture<List<Reply>> away()
    {
        return Futures.of(Collections.nCopies(isOfQuestions ? requests.size() : 1, Reply.of(RefusalCode.STORE_AWAY)));
    }

    private CompletableFuture<List<Reply>> runAlone(final int count)
    {
        replies.clear();
        return run(null, count);
    }
}
