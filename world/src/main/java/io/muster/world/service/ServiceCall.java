package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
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

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One attempt of a call, from its turn in the owner's lane to its reply. Most calls pass READ, RUN, PLAN and COMMIT.
 * <p>
 * Each state waits for one thing, and a method returns the next state. The rules for the kind of call are in a
 * {@link CallPolicy}.
 */
final class ServiceCall
{
    /** Runs of one attempt, beside those that end with a want. After so many conflicts the sender must repeat. */
    private static final int RUNS_MAX = 64;
    /** After so many runs a conflict is followed by a pause. */
    private static final int HASTY_RUNS_MAX = 4;
    private static final long PAUSE_MS = 50;

    /** The time for which a call waits for the last writes of a seat that has ended. */
    private static final long SEAT_WAIT_NS = TimeUnit.SECONDS.toNanos(3);

    final Request request;
    final long id;
    final long timeMs;

    /** The name of the method for the ledger and the statistics. */
    final String label;

    /** Takes the place of the store for the owner, in a {@link CallBatch}; or null. */
    private final OwnerDraft draft;
    private final CompletableFuture<Reply> result = new CompletableFuture<>();
    private final Set<Long> reserved = new TreeSet<>();
    private final ServiceParts parts;
    private final CallPolicy policy;
    private final Draws draws;
    private final Wants wants;
    private final long beganNs;

    private State state;
    private RunInput input;
    private Run run;
    private Plan plan;
    private Reply reply;
    private List<Change> unfinished = List.of();
    /** The question that this call has stored, or null. */
    private StoredTask ask;
    private int runs;
    private long pauseMs;
    private boolean isFromCopy;
    private boolean isUnseated;
    private boolean isApplied;
    private boolean mayNeedWelcome;

    /** The things that a call waits for. */
    enum State
    {
        /** The owner's documents and balances. */
        READ,
        /** The hook of a new account. It precedes all else, or it could later overwrite what a player has earned. */
        WELCOME,
        /** The note that calls go on although that hook does not fit, which only an old jar allows. */
        OVERTAKE,
        /** The deletion of work that needs no run. */
        DROP,
        /** The method, on a game node. */
        RUN,
        /** The facts that the run has wanted. */
        WANT,
        /** The master's word on the player's seat, without which fewer refused draws count. */
        COUNT_DRAWS,
        /** The checks and reservations at other owners. */
        PLAN,
        /** The commit of the effects with the reply. */
        COMMIT,
        /** The master's word on the seat that holds a document. The call waits for a seat that has ended. */
        FIND_SEAT,
        /** The store's word on the call's work, after a conflict. A call does not read the inbox, which may be long. */
        FIND_WORK,
        /** The time before the call begins again. */
        PAUSE,
        /** The store's word on the copy of the owner on which a refusal rests. */
        CONFIRM,
        /** The commit of a final refusal. */
        REFUSE,
        /** The search for an earlier reply to a call that may pass later. */
        FIND_REPLY,
        /** The commit of the draw of a refusal that has no receipt. */
        KEEP_DRAW,
        /** The answer of a shared owner to the question that the call has stored. */
        ANSWER,
        /** Nothing: the call has its reply. */
        END
    }

    ServiceCall(final ServiceParts parts, final Request request, final OwnerDraft draftOrNull)
    {
        this.parts = parts;
        this.request = request;
        draft = draftOrNull;
        id = parts.environment.nextId();
        timeMs = parts.nowMs();
        beganNs = parts.agent.nowNs();
        label = parts.catalog.labelOf(request);
        policy = CallPolicy.of(parts, request);
        draws = new Draws(parts, request);
        wants = new Wants(parts, request, label);
        mayNeedWelcome = Owners.isAccount(request.owner()) && policy.followsWelcome();
    }

    /** Begins the call. Work and checks never begin with a copy of the owner. The future never fails. */
    CompletableFuture<Reply> start()
    {
        final OwnerCopy copy = parts.copies.take(request.owner());
        isFromCopy = copy != null && Catalog.Method.isCallable(request.trigger()) && wants.areMetBy(copy);
        proceed(() -> Futures.of(isFromCopy ? onRead(wants.inputOf(copy)) : State.READ));
        return result;
    }

    State state()
    {
        return state;
    }

    private void proceed(final Supplier<CompletableFuture<State>> step)
    {
        Futures.attempt(step).whenComplete((next, error) ->
        {
            state = error == null ? next : end(Reply.of(ReadRefusal.codeOf(error, RefusalCode.STORE_REJECTED)));
            if (state != State.END)
            {
                proceed(this::step);
                return;
            }
            if (draft == null)
            {
                onEnded();
            }
            result.complete(reply);
        });
    }

    private CompletableFuture<State> step()
    {
        final long owner = request.owner();
        return switch (state)
        {
            case READ -> wants.read(draft).thenApply(this::onFreshRead);
            case WELCOME -> new ServiceCall(parts, WelcomePolicy.requestOf(owner), null).start()
                .thenApply(this::onWelcomed);
            case OVERTAKE -> parts.commit(owner, Books.touch(Books.OVERTAKEN), Books.touch(Books.FENCE))
                .thenApply((ignored) -> State.READ);
            case DROP -> parts.store.commit(Commit.of(owner, Books.delete(request.work()))).thenApply((outcome) ->
                end(outcome.code() == RefusalCode.VERSION_CONFLICT ?
                Reply.DONE_ELSEWHERE : Reply.of(outcome.code())));
            case RUN -> parts.runners.run(request, input.messageOf(this, parts.environment.nodeId(), draws.key()))
                .thenApply(this::onRan);
            case WANT -> Futures.each(run.all(EffectKind.WANT), wants::add).thenApply((ignored) -> State.READ);
            case COUNT_DRAWS -> parts.people.isSeated(owner).thenAccept((isSeated) -> draws.setUnseated(!isSeated))
                .thenApply((ignored) -> onWholeRun());
            case PLAN -> plan.prepare().handle((ignored, error) -> onPlanned(error));
            case COMMIT -> commit(isFromCopy ? input.copy.reads() : plan.reads(), plan.changes())
                .thenApply(this::onCommitted);
            case FIND_SEAT -> parts.people.isSeated(owner).thenApply(this::onSeatFound);
            case FIND_WORK -> check(Commit.Reads.of(request.work())).thenApply((code) ->
                code == RefusalCode.VERSION_CONFLICT ? endWithoutEffects(Reply.DONE_ELSEWHERE) : again());
            case PAUSE -> parts.agent.pause(pauseMs).thenApply((ignored) -> State.READ);
            case CONFIRM -> check(input.copy.reads()).thenApply(this::onConfirmed);
            case REFUSE -> commit(Commit.Reads.NONE, List.of()).thenApply((outcome) ->
                outcome.code() == RefusalCode.VERSION_CONFLICT ? onConflict() : onRefusalStored(outcome));
            case FIND_REPLY -> commit(Commit.Reads.IMPOSSIBLE, List.of()).thenApply((outcome) ->
                outcome.code() == RefusalCode.VERSION_CONFLICT ? keepDraw(reply) : onRefusalStored(outcome));
            case KEEP_DRAW -> parts.store.commit(Commit.of(owner, draws.changesFor(reply.code())))
                .thenApply((ignored) -> State.END);
            case ANSWER -> parts.asks.replyTo(request, reply, ask).thenApply(this::end);
            case END -> throw new IllegalStateException("the call has ended");
        };
    }

    private State onFreshRead(final RunInput read)
    {
        isFromCopy = false;
        return onRead(read);
    }

    private State onRead(final RunInput read)
    {
        input = read;
        final Books books = input.books;
        final Document work = request.work();
        Futures.require(books.has(Books.CLOSED) && request.trigger() != Trigger.ACCOUNT_DELETED ?
            RefusalCode.OWNER_DELETED : input.copy.state().code());
        if (work != null && !request.isOfInbox() && books.get(work.name()).version() != work.version())
        {
            return end(Reply.DONE_ELSEWHERE);
        }
        if (policy.isDone(books))
        {
            return work == null ? end(Reply.OVER) : State.DROP;
        }
        if (mayNeedWelcome && !books.has(Books.CREATED) && parts.catalog.has(Trigger.ACCOUNT_CREATED))
        {
            mayNeedWelcome = false;
            return draft == null ? State.WELCOME : leaveBatch();
        }
        unfinished = draft == null ? parts.deliveries.unfinished(books) : List.of();
        draws.load(books, label);
        return ++runs - wants.count() > RUNS_MAX ? keepDraw(Reply.of(RefusalCode.RATE_LIMITED)) : State.RUN;
    }

    private State onWelcomed(final Reply welcome)
    {
        if (!welcome.mayPass() || input.books.has(Books.OVERTAKEN))
        {
            return State.READ;
        }
        if (!CallRules.holdsUpCalls(welcome.code().name()))
        {
            return State.OVERTAKE;
        }
        return switch (welcome.code())
        {
            case STORE_AWAY, STORE_REJECTED, RATE_LIMITED -> end(Reply.of(welcome.code()));
            default -> refuse(welcome.code(), welcome.text());
        };
    }

    private State onRan(final Run ran)
    {
        if (isFromCopy && ran.code() == RefusalCode.VERSION_CONFLICT)
        {
            // The method has failed, and the game node has not reported that, since the copy may be the cause.
            return State.READ;
        }
        run = policy.amend(input, ran);
        draws.onRan(run);
        if (run.has(EffectKind.WANT))
        {
            // A fact is read from the store, which lacks what the earlier sends of a batch have saved.
            return draft != null && request.question() == null &&
                run.all(EffectKind.WANT).stream().anyMatch((it) -> it.collection() == StoreLimits.SERVICES) ?
                leaveBatch() : State.WANT;
        }
        wants.learn(run, input.isPartial());
        if (draws.skips(run))
        {
            return State.RUN;
        }
        return draws.limit() == RefusalCode.NONE ? onWholeRun() : State.COUNT_DRAWS;
    }

    private State onWholeRun()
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
        // Each of these effects waits for a commit, which may be in the same batch.
        if (draft != null && run.has(EffectKind.CLAIM, EffectKind.ACCEPT, EffectKind.REDEEM, EffectKind.ASK))
        {
            return leaveBatch();
        }
        plan = new Plan(parts, this, input, run);
        return State.PLAN;
    }

    private State onPlanned(final Throwable errorOrNull)
    {
        reserved.addAll(plan.reserved);
        if (errorOrNull != null)
        {
            return onRefused(ReadRefusal.codeOf(errorOrNull, RefusalCode.WRITE_MALFORMED));
        }
        reply = new Reply(RefusalCode.NONE, plan.shared.ask != null ? Asks.pointerTo(plan.shared.ask) :
            policy.resultOf(run), id, plan.changes().stream().anyMatch((it) -> it.delta() != 0), false);
        return State.COMMIT;
    }

    private CompletableFuture<CommitOutcome> commit(final Commit.Reads reads, final List<Change> effects)
    {
        final List<Change> changes = new ArrayList<>(draws.changesFor(reply.code()));
        if (request.work() != null)
        {
            changes.add(Books.delete(request.work()));
        }
        changes.addAll(policy.changesFor(input.books, reply));
        changes.addAll(effects);
        final Commit commit = new Commit(request.owner(), id, reads, changes, policy.receiptOf(reply), isUnseated,
            request.trigger() == Trigger.PLAYER);
        return draft != null ? Futures.of(draft.apply(commit)) : parts.store.commit(commit).thenApply((outcome) ->
        {
            parts.copies.onCommitted(input.copy, commit, outcome);
            return outcome;
        });
    }

    /** An empty commit tests if some reads still hold. */
    private CompletableFuture<RefusalCode> check(final Commit.Reads reads)
    {
        return parts.store.commit(Commit.of(request.owner()).relyingOn(reads)).thenApply(CommitOutcome::code);
    }

    private State onCommitted(final CommitOutcome outcome)
    {
        if (outcome.code() != RefusalCode.NONE)
        {
            return onRefused(outcome.code());
        }
        if (outcome.earlier() != null)
        {
            return endWithoutEffects(Reply.of(outcome.earlier(), request.digest()));
        }
        isApplied = true;
        ask = plan.shared.stored(outcome.version());
        if (draft == null)
        {
            parts.deliveries.deliverAfter(request.owner(), unfinished, plan.ready);
            plan.startWaitingWork();
        }
        return end(reply);
    }

    /** Continues after the store or another owner has refused the effects. */
    private State onRefused(final RefusalCode code)
    {
        if (code == RefusalCode.DOCUMENT_IN_PLAY &&
            parts.agent.nowNs() - beganNs < RunClock.INSTANCE.stretch(SEAT_WAIT_NS))
        {
            return isUnseated ? onSeatFound(false) : State.FIND_SEAT;
        }
        return switch (code)
        {
            case VERSION_CONFLICT -> draft == null ? onConflict() : leaveBatch();
            case STORE_AWAY, OWNER_DELETED -> end(Reply.of(code));
            default -> refuse(code, "");
        };
    }

    private State onSeatFound(final boolean isSeated)
    {
        isUnseated = !isSeated;
        pauseMs = 2 * PAUSE_MS;
        return isSeated ? refuse(RefusalCode.DOCUMENT_IN_PLAY, "") : State.PAUSE;
    }

    private State onConflict()
    {
        return request.isOfInbox() ? State.FIND_WORK : again();
    }

    private State again()
    {
        pauseMs = PAUSE_MS;
        return runs - wants.count() < HASTY_RUNS_MAX ? State.READ : State.PAUSE;
    }

    /** Ends without effects. The result of a check takes this way too, with the code NONE. */
    private State refuse(final RefusalCode code, final String text)
    {
        final Reply refusal = new Reply(code, text, id);
        if (isFromCopy)
        {
            reply = refusal;
            return State.CONFIRM;
        }
        reply = policy.onRefused(refusal, run);
        if (run != null && (reply != refusal || reply.isMisfit() || code == RefusalCode.METHOD_UNKNOWN))
        {
            parts.faults.report(this, reply, run.nodeId());
        }
        return switch (policy.keepingOf(reply))
        {
            case STORED -> State.REFUSE;
            case SEARCHED -> State.FIND_REPLY;
            case NONE -> endWithoutEffects(reply);
        };
    }

    private State onConfirmed(final RefusalCode code)
    {
        isFromCopy = false;
        return code == RefusalCode.NONE ? refuse(reply.code(), reply.text()) : State.READ;
    }

    private State onRefusalStored(final CommitOutcome outcome)
    {
        if (outcome.earlier() != null)
        {
            return endWithoutEffects(Reply.of(outcome.earlier(), request.digest()));
        }
        return endWithoutEffects(outcome.code() == RefusalCode.NONE ? reply : Reply.of(outcome.code()));
    }

    private State keepDraw(final Reply refusal)
    {
        endWithoutEffects(refusal);
        return draws.changesFor(refusal.code()).isEmpty() ? State.END : State.KEEP_DRAW;
    }

    /** A reply without the id of a call makes the batch leave this call to a turn of its own. */
    private State leaveBatch()
    {
        return end(Reply.of(RefusalCode.STORE_AWAY));
    }

    /** No commit of this call with effects is stored or under way, so the next call need not wait for its holds. */
    private State endWithoutEffects(final Reply last)
    {
        reserved.forEach((owner) -> parts.reservations.free(owner, id));
        return end(last);
    }

    private State end(final Reply last)
    {
        reply = last;
        return Asks.isPointer(last) ? State.ANSWER : State.END;
    }

    /** Counts the call. A batch calls this method after its commit. */
    void onEnded()
    {
        if (runs > 0 || reply.code() != RefusalCode.NONE)
        {
            parts.statistics.count(label, reply, parts.agent.nowNs() - beganNs);
        }
    }

    boolean isFromCopy()
    {
        return isFromCopy;
    }

    /** Returns the plan that was committed, or null. */
    Plan applied()
    {
        return isApplied ? plan : null;
    }

    Task.Hold hold()
    {
        return new Task.Hold(request.owner(), id, parts.nowMs());
    }
}
