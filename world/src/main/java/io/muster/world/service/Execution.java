package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RunCallEncoder;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.CallRules;
import io.muster.node.time.RunClock;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.CommitOutcome;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One attempt of a call: it reads the owner, lets a game node run the method, and commits the effects with the reply.
 * After a conflict it begins again. A refusal is committed too, or a late copy of the call could still succeed.
 */
final class Execution
{
    /** Runs of one attempt, beside those that end with a want. After so many conflicts the sender must repeat. */
    private static final int RUNS_MAX = 64;

    /** The time for which a call waits for the last writes of a seat that has ended. */
    private static final long SEAT_WAIT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_MS = 50;

    /** The reply for work that was done, replaced or cancelled since it was read. */
    private static final Reply DONE_ELSEWHERE = new Reply(RefusalCode.NONE, "", 0, false, true);

    final Request request;
    final long id;
    final long timeMs;

    /** The name of the method for the ledger and the statistics. */
    final String label;

    /** The plan that was committed, or null. */
    Plan applied;

    /** Takes the place of the store for the owner, in a {@link QuestionBatch}; or null. */
    private final OwnerDraft draft;
    private final Set<Long> reserved = new TreeSet<>();
    private final ServiceParts parts;
    private final Draws draws;
    private final Wants wants;
    private final long beganNs;

    private List<Change> unfinished = List.of();
    /** The question that this execution has stored, or null. */
    private StoredTask ask;
    private int runs;
    private int runnerId;
    private boolean isUnseated;
    private boolean isCreationTried;

    Execution(final ServiceParts parts, final Request request)
    {
        this(parts, request, null);
    }

    Execution(final ServiceParts parts, final Request request, final OwnerDraft draft)
    {
        this.draft = draft;
        this.parts = parts;
        this.request = request;
        id = parts.environment.nextId();
        draws = new Draws(parts, request);
        timeMs = parts.nowMs();
        beganNs = parts.pauses.nowNs();
        final Catalog.Method method = parts.catalog.find(request.trigger(), request.name());
        label = method == null ? CallStatistics.UNKNOWN : method.label();
        wants = new Wants(parts, request, label);
        isCreationTried = !Owners.isAccount(request.owner()) || request.trigger() == Trigger.ACCOUNT_CREATED ||
            request.trigger() == Trigger.ACCOUNT_DELETED || request.isCheck();
    }

    Task.Hold hold()
    {
        return new Task.Hold(request.owner(), id, parts.nowMs());
    }

    /** The future never fails. */
    CompletableFuture<Reply> start()
    {
        return Futures.DONE.thenCompose((ignored) -> read())
            .thenCompose((it) -> Asks.isPointer(it) ? parts.asks.replyTo(request, it, ask) : Futures.of(it))
            .exceptionally((error) -> Reply.of(ReadRefusal.codeOf(error, RefusalCode.STORE_REJECTED)))
            .thenApply((reply) -> draft == null ? count(reply) : reply);
    }

    Reply count(final Reply reply)
    {
        if (runs > 0 || reply.code() != RefusalCode.NONE)
        {
            parts.statistics.count(label, reply, parts.pauses.nowNs() - beganNs);
        }
        return reply;
    }

    private CompletableFuture<Reply> read()
    {
        return wants.read(draft).thenCompose((input) ->
        {
            final OwnerState state = input.state;
            final Books books = Books.of(state);
            Futures.require(books.has(Books.CLOSED) && request.trigger() != Trigger.ACCOUNT_DELETED ?
                RefusalCode.OWNER_DELETED : state.code());
            final Document work = request.work();
            if (work != null && !isOfInbox() && books.get(work.name()).version() != work.version())
            {
                return Futures.of(DONE_ELSEWHERE);
            }
            if (request.trigger() == Trigger.ACCOUNT_CREATED && books.has(Books.CREATED))
            {
                return work == null ? Futures.of(Reply.of(RefusalCode.NONE)) :
                    parts.store.commit(Commit.of(request.owner(), Books.delete(work))).thenApply((outcome) ->
                    outcome.code() == RefusalCode.VERSION_CONFLICT ? DONE_ELSEWHERE : Reply.of(outcome.code()));
            }
            if (!isCreationTried && !books.has(Books.CREATED) && parts.catalog.has(Trigger.ACCOUNT_CREATED))
            {
                isCreationTried = true;
                return new Execution(parts, Request.of(request.owner(), Trigger.ACCOUNT_CREATED, "null")).start()
                    .thenCompose((created) -> created.mayPass() && !books.has(Books.OVERTAKEN) ?
                    afterFailedCreation(created) : read());
            }
            unfinished = draft == null ? parts.deliveries.unfinished(books) : List.of();
            draws.load(books, label);

            return run(input);
        });
    }

    /**
     * The hook of a new account precedes all else, or it could later overwrite what a player has earned. But with
     * an old jar, calls go on after a misfit, and the hook becomes a {@link LateWelcome}.
     */
    private CompletableFuture<Reply> afterFailedCreation(final Reply created)
    {
        if (!CallRules.holdsUpCalls(created.code().name()))
        {
            return parts.deliveries
                .commit(Commit.of(request.owner(), Books.touch(Books.OVERTAKEN), Books.touch(Books.FENCE)))
                .thenCompose((ignored) -> read());
        }
        final boolean isUnknown = created.code() == RefusalCode.STORE_AWAY ||
            created.code() == RefusalCode.STORE_REJECTED || created.code() == RefusalCode.RATE_LIMITED;
        return isUnknown ? Futures.of(Reply.of(created.code())) : refuse(created.code(), created.text());
    }

    private CompletableFuture<Reply> run(final RunInput input)
    {
        if (++runs - wants.count() > RUNS_MAX)
        {
            return keepingDraw(Reply.of(RefusalCode.RATE_LIMITED));
        }
        final byte[] key = draws.key();
        final boolean isLate =
            request.trigger() == Trigger.ACCOUNT_CREATED && Books.of(input.state).has(Books.OVERTAKEN);
        return parts.runners.run(request, (requestId) -> (buffer, header) -> input.encode(new RunCallEncoder()
            .wrapAndApplyHeader(buffer, 0, header).requestId(requestId).callId(id)
            .accountId(request.owner() == Books.CLUSTER ? 0 : request.owner()).timeMs(timeMs)
            .nodeId(parts.environment.nodeId()).trigger(request.trigger()), request, key))
            .thenCompose((run) -> onRan(input, isLate ? LateWelcome.keepingDocuments(input, run) : run));
    }

    private CompletableFuture<Reply> onRan(final RunInput input, final Run run)
    {
        runnerId = run.nodeId();
        draws.onRan(run);
        if (!run.all(EffectKind.WANT).isEmpty())
        {
            return Futures.each(run.all(EffectKind.WANT), wants::add).thenCompose((ignored) -> read());
        }
        wants.learn(run);
        if (draws.skips(run))
        {
            runs--;
            return run(input);
        }
        return draws.limit() == RefusalCode.NONE ? finish(input, run) :
            parts.people.isSeated(request.owner()).thenAccept((is) -> draws.setUnseated(!is))
            .thenCompose((ignored) -> finish(input, run));
    }

    private CompletableFuture<Reply> finish(final RunInput input, final Run run)
    {
        if (draws.limit() != RefusalCode.NONE)
        {
            return refuse(draws.limit(), "too many draws were refused; repeat a refused call, or wait an hour");
        }
        if (run.code() != RefusalCode.NONE || request.isCheck())
        {
            return refuse(run.code(), run.code() == RefusalCode.CALL_FAILED && run.text().isEmpty() ?
                "call " + id + " has failed" : run.text());
        }
        // A reservation waits for the commit of an earlier one, which may be in the same batch.
        Futures.require(
            draft == null || run.all(EffectKind.CLAIM).isEmpty() ? RefusalCode.NONE : RefusalCode.STORE_AWAY);
        final Plan plan = new Plan(parts, this, input, run);
        return plan.prepare().handle((ignored, error) ->
        {
            reserved.addAll(plan.reserved);
            return error == null ? commit(plan, plan.shared.receiptOf(run.text())) :
                onRefused(ReadRefusal.codeOf(error, RefusalCode.WRITE_MALFORMED));
        }).thenCompose(Function.identity());
    }

    private CompletableFuture<Reply> commit(final Plan plan, final String result)
    {
        final Reply reply = new Reply(
            RefusalCode.NONE, result, id, plan.changes().stream().anyMatch((it) -> it.delta() != 0), false);
        return commit(plan.reads(), plan.changes(), reply).thenCompose((outcome) ->
        {
            if (outcome.code() != RefusalCode.NONE)
            {
                return onRefused(outcome.code());
            }
            if (outcome.earlier() != null)
            {
                return Futures.of(freeing(Reply.of(outcome.earlier(), request.digest())));
            }
            applied = plan;
            if (draft == null)
            {
                parts.deliveries.deliverAfter(request.owner(), unfinished, plan.ready);
                plan.startWaitingWork();
            }
            ask = plan.shared.stored(outcome.version());
            return Futures.of(reply);
        });
    }

    private CompletableFuture<Reply> onRefused(final RefusalCode code)
    {
        if (code == RefusalCode.VERSION_CONFLICT)
        {
            return draft == null ? afterConflict() : Futures.of(Reply.of(RefusalCode.STORE_AWAY));
        }
        if (code == RefusalCode.DOCUMENT_IN_PLAY &&
            parts.pauses.nowNs() - beganNs < RunClock.INSTANCE.stretch(SEAT_WAIT_NS))
        {
            return (isUnseated ? Futures.of(false) : parts.people.isSeated(request.owner())).thenCompose((isSeated) ->
            {
                isUnseated = !isSeated;
                return isSeated ? refuse(code, "") : parts.pauses.of(2 * PAUSE_MS).thenCompose((ignored) -> read());
            });
        }
        return code == RefusalCode.STORE_AWAY || code == RefusalCode.OWNER_DELETED ?
            Futures.of(Reply.of(code)) : refuse(code, "");
    }

    /** A call does not read the inbox, which may be long. So an empty commit tests if its work is still there. */
    private CompletableFuture<Reply> afterConflict()
    {
        final CompletableFuture<Boolean> isGone = !isOfInbox() ? Futures.of(false) : parts.store.commit(new Commit(
            request.owner(), 0, new Commit.Reads(List.of(request.work()), Set.of(), Map.of(), false), List.of(), null,
            false, false)).thenApply((outcome) -> outcome.code() == RefusalCode.VERSION_CONFLICT);
        return isGone.thenCompose((is) -> is ? Futures.of(freeing(DONE_ELSEWHERE)) :
            runs - wants.count() < 4 ? read() : parts.pauses.of(PAUSE_MS).thenCompose((ignored) -> read()));
    }

    private boolean isOfInbox()
    {
        return request.work() != null && request.work().collection() == StoreLimits.INBOX;
    }

    /** Ends without effects. A timer or a hook stays if it may pass later, and a check has nothing to store. */
    private CompletableFuture<Reply> refuse(final RefusalCode code, final String text)
    {
        final boolean isOwed = CallRules.isOfMoney(request.trigger().name()) && !CallRules.mayPass(code.name());
        final Reply reply = new Reply(isOwed ? RefusalCode.CALL_FAILED : code, !isOwed ? text :
            "the hook is refused with " + (code == RefusalCode.CALL_DECLINED ? text : code), id, false, false);
        if (runs > 0 && (isOwed || reply.isMisfit() || code == RefusalCode.METHOD_UNKNOWN))
        {
            parts.faults.report(this, reply, runnerId);
        }
        if (request.trigger() == Trigger.ACCOUNT_CREATED && request.work() == null && reply.mayPass())
        {
            // Each login and each call tries the hook again. As work it also reaches a player who does neither.
            parts.inboxes.add(request.owner(), Task.run(Inboxes.CREATION_ID, timeMs, request.trigger(), "", "null"));
        }
        if (request.isCheck() || request.list() == null && reply.mayPass())
        {
            return Futures.of(freeing(reply));
        }
        // A backend repeats its key until the call passes. So this commit only looks for an earlier reply.
        final boolean keepsKey = request.isOfBackend() ? reply.mayPass() :
            request.trigger() == Trigger.ACCOUNT_DELETED && reply.isAway();
        return commit(keepsKey ? Commit.Reads.IMPOSSIBLE : Commit.Reads.NONE, List.of(), reply).thenCompose((outcome) ->
        {
            if (outcome.code() == RefusalCode.VERSION_CONFLICT)
            {
                return keepsKey ? keepingDraw(freeing(reply)) : afterConflict();
            }
            return Futures.of(freeing(outcome.earlier() != null ? Reply.of(outcome.earlier(), request.digest()) :
                outcome.code() == RefusalCode.NONE ? reply : Reply.of(outcome.code())));
        });
    }

    /** Keeps the draw of a refusal that has no receipt. */
    private CompletableFuture<Reply> keepingDraw(final Reply reply)
    {
        final List<Change> changes = draws.changesFor(reply.code());
        return changes.isEmpty() ? Futures.of(reply) :
            parts.store.commit(Commit.of(request.owner(), changes.toArray(Change[]::new))).thenApply((it) -> reply);
    }

    /** No commit of this execution with effects is stored or under way. */
    private Reply freeing(final Reply reply)
    {
        reserved.forEach((owner) -> parts.reservations.free(owner, id));
        return reply;
    }

    private CompletableFuture<CommitOutcome> commit(
        final Commit.Reads reads, final List<Change> effects, final Reply reply)
    {
        final List<Change> changes = new ArrayList<>(draws.changesFor(reply.code()));
        if (request.work() != null)
        {
            changes.add(Books.delete(request.work()));
        }
        if (request.trigger() == Trigger.ACCOUNT_CREATED)
        {
            changes.add(Change.put(StoreLimits.SERVICES, Books.CREATED, StoreLimits.ABSENT, new byte[0]));
        }
        if (request.trigger() == Trigger.JOB)
        {
            Optional.ofNullable(parts.catalog.find(Trigger.JOB, request.name()))
                .ifPresent((job) -> changes.add(Jobs.next(job, parts.environment, parts.nowMs())));
        }
        changes.addAll(effects);
        final Commit.Receipt receipt = request.list() != null ?
            Request.receiptOf(request.list(), request.receipt(), reply.toReceipt(request.digest())) :
            CallRules.isOfMoney(request.trigger().name()) ? Purchases.receiptOf(request) : null;
        final Commit commit =
            new Commit(request.owner(), id, reads, changes, receipt, isUnseated, request.trigger() == Trigger.PLAYER);
        return draft == null ? parts.store.commit(commit) : Futures.of(draft.apply(commit));
    }
}
