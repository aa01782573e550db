package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.world.store.Change;
import io.muster.world.store.CommitOutcome;
import io.muster.world.store.ListEntry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Answers several questions to one shared owner with one read and one commit. The methods run one after the other on an
 * {@link OwnerDraft}, and no reply leaves before the commit. If the store refuses the batch, each question runs alone.
 */
final class QuestionBatch
{
    static final int QUESTIONS_MAX = ListEntry.APPENDED_MAX;
    /** No further method starts after this time, so that slow methods do not hold back the earlier replies. */
    private static final long OPEN_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<Execution> executions = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private final ServiceParts parts;
    private final List<Request> questions;
    private final long owner;

    QuestionBatch(final ServiceParts parts, final List<Request> questions)
    {
        this.parts = parts;
        this.questions = questions;
        owner = questions.get(0).owner();
    }

    /** Returns the replies to the first questions, at least one. The future never fails. */
    CompletableFuture<List<Reply>> start()
    {
        return parts.store.read(owner, 0, null).thenCompose((base) ->
        {
            if (base.code() == RefusalCode.STORE_AWAY)
            {
                return Futures.of(Collections.nCopies(questions.size(), Reply.of(base.code())));
            }
            final OwnerDraft draft = new OwnerDraft(base);
            final List<Change> unfinished = parts.deliveries.unfinished(Books.of(base));
            return runNext(draft, parts.pauses.nowNs()).thenCompose((ignored) -> replies.isEmpty() ? runAlone(1) :
                parts.store.commit(draft.toCommit()).thenCompose((outcome) -> onCommitted(outcome, unfinished)));
        }).exceptionally((error) -> List.of(Reply.of(RefusalCode.STORE_REJECTED)));
    }

    /** A reply that is not stored ends the batch, and its question is the first of the next batch. */
    private CompletableFuture<Void> runNext(final OwnerDraft draft, final long beganNs)
    {
        if (replies.size() == questions.size() || parts.pauses.nowNs() - beganNs > OPEN_NS)
        {
            return Futures.DONE;
        }
        final Execution next = new Execution(parts, questions.get(replies.size()), draft);
        return next.start().thenCompose((reply) ->
        {
            if (reply.callId() == 0)
            {
                return Futures.DONE;
            }
            executions.add(next);
            replies.add(reply);
            return runNext(draft, beganNs);
        });
    }

    private CompletableFuture<List<Reply>> onCommitted(final CommitOutcome outcome, final List<Change> unfinished)
    {
        if (outcome.code() != RefusalCode.NONE || outcome.earlier() != null)
        {
            return outcome.code() == RefusalCode.STORE_AWAY ?
                Futures.of(Collections.nCopies(replies.size(), Reply.of(outcome.code()))) : runAlone(replies.size());
        }
        final List<Plan> plans = executions.stream().map((it) -> it.applied).filter(Objects::nonNull).toList();
        parts.deliveries.deliverAfter(owner, unfinished, plans.stream().flatMap((it) -> it.ready.stream()).toList());
        plans.forEach(Plan::startWaitingWork);
        IntStream.range(0, replies.size()).forEach((i) -> executions.get(i).count(replies.get(i)));
        return Futures.of(replies);
    }

    private CompletableFuture<List<Reply>> runAlone(final int count)
    {
        replies.clear();
        return Futures.each(questions.subList(0, count),
            (it) -> new Execution(parts, it).start().thenAccept(replies::add)).thenApply((ignored) -> replies);
    }
}
