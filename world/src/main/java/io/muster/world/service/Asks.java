package io.muster.world.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.CommitOutcome;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Carries a question to a shared owner, and its answer back, although no transaction spans two owners.
 * <p>
 * The caller's commit puts the goods into escrow, and stores a task. The shared owner's commit is the decision: its
 * receipt keeps the result with the goods of the answer, or the refusal. A third commit replaces the task by those
 * goods, or by the refund. Any node may repeat the last two steps at any time.
 */
record Asks(ServiceParts parts)
{
    /** Begins the receipt of a call that asks, which only says where the answer is. No JSON begins so. */
    private static final String POINTER = "?";

    /**
     * The text of the task.
     *
     * @param label   of the method that asks, for the ledger.
     * @param configs of the call that asks, since the answer may set the price.
     */
    record Posed(
        String key, long callerId, boolean isOfBackend, String label, String value, Goods goods,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String configs)
    {
        Posed
        {
            configs = configs == null ? "" : configs;
        }

        static Posed of(final Task ask)
        {
            return Task.read(ask.text(), Posed.class);
        }

        /** Returns the fact from which a run learns of the goods. */
        String toFact()
        {
            return Task.JSON.<ObjectNode>valueToTree(goods).put("callerId", callerId).put("isOfBackend", isOfBackend)
                .toString();
        }
    }

    /** The text in the receipt of the shared owner. */
    record Answered(String result, Goods goods)
    {
    }

    static String pointerTo(final Task ask)
    {
        return POINTER + ask.account() + " " + ask.id() + " " + requestOf(ask).digest();
    }

    static boolean isPointer(final Reply reply)
    {
        return reply.code() == RefusalCode.NONE && reply.text().startsWith(POINTER);
    }

    private static Request requestOf(final Task ask)
    {
        final Posed posed = Posed.of(ask);
        return new Request(ask.account(), Trigger.ASKED, ask.name(), posed.value, Request.KEYS, ask.id(), null, null,
            false, posed, posed.configs);
    }

    /**
     * Returns the reply for a caller, once the caller has its goods. The future fails if the store is away.
     *
     * @param stored the task if the call has just stored it; null for a repeat.
     */
    CompletableFuture<Reply> replyTo(final Request caller, final Reply pointer, final StoredTask stored)
    {
        final long[] place = Stream.of(pointer.text().substring(1).split(" ")).mapToLong(Long::parseLong).toArray();
        return (stored != null ? Futures.of(stored) : find(caller.owner(), place[1]))
            .thenCompose((ask) -> ask == null ?
            ResultParts.stored(parts.store, place[0], Request.KEYS, place[1], place[2]) :
            complete(caller.owner(), ask, stored != null && caller.trigger() == Trigger.PLAYER))
            .thenApply((answer) ->
            {
                Futures.require(answer.callId() == 0 ? RefusalCode.STORE_AWAY : RefusalCode.NONE);
                if (answer.code() != RefusalCode.NONE)
                {
                    return new Reply(answer.code(), answer.text(), answer.callId(), false, pointer.isRepeat());
                }
                final Answered answered = Task.read(answer.text(), Answered.class);
                return new Reply(RefusalCode.NONE, answered.result, answer.callId(),
                    pointer.changesBalances() || !answered.goods.assets().isEmpty(), pointer.isRepeat());
            });
    }

    /** Does a stored task. @return NONE if the task is over. */
    CompletableFuture<Reply> resume(final long owner, final StoredTask ask)
    {
        return complete(owner, ask, false).thenApply((answer) -> isDecided(ask.task(), answer) ? Reply.OVER :
            new Reply(answer.code(), answer.text(), answer.callId()));
    }

    /** Refunds a question, unless it has its answer. */
    CompletableFuture<?> cancel(final long owner, final StoredTask ask)
    {
        return refuse(ask.task(), RefusalCode.CALL_DECLINED, "CANCELLED")
            .thenCompose((it) -> unpack(owner, ask, it, false));
    }

    /** A guild that has ended runs no method, but may have answered before. */
    private CompletableFuture<Reply> complete(final long owner, final StoredTask ask, final boolean isOfPlayer)
    {
        return parts.calls.submit(requestOf(ask.task()))
            .thenCompose((reply) -> reply.code() == RefusalCode.OWNER_DELETED ?
            refuse(ask.task(), RefusalCode.RECEIVER_UNKNOWN, "") : Futures.of(reply))
            .thenCompose((reply) -> !isDecided(ask.task(), reply) ?
            Futures.of(reply) : unpack(owner, ask, reply, isOfPlayer).thenApply((ignored) -> reply));
    }

    /** Only a stored reply has the id of a call. A backend's question stays until its method works. */
    private static boolean isDecided(final Task ask, final Reply reply)
    {
        return reply.callId() != 0 && !(reply.mayPass() && Posed.of(ask).isOfBackend);
    }

    /** Stores a refusal at the shared owner, or finds its earlier reply. An erased owner decides nothing. */
    private CompletableFuture<Reply> refuse(final Task ask, final RefusalCode code, final String text)
    {
        final Reply refusal = new Reply(code, text, ask.callId());
        final long digest = requestOf(ask).digest();
        return parts.store.commit(
            Commit.of(ask.account()).with(Request.receiptOf(Request.KEYS, ask.id(), refusal.toReceipt(digest))))
            .thenApply((outcome) ->
            {
                Futures.requireUnlessDeleted(outcome.code());
                return outcome.code() != RefusalCode.NONE ? Reply.of(RefusalCode.RECEIVER_UNKNOWN) :
                    outcome.earlier() != null ? Reply.of(outcome.earlier(), digest) : refusal;
            });
    }

    private CompletableFuture<?> unpack(
        final long owner, final StoredTask ask, final Reply answer, final boolean isOfPlayer)
    {
        final Posed posed = Posed.of(ask.task());
        final Goods goods =
            answer.code() == RefusalCode.NONE ? Task.read(answer.text(), Answered.class).goods : posed.goods;
        return parts.gifts.putsOf(owner, goods.documents()).thenCompose((changes) ->
        {
            goods.assets().forEach((asset, amount) -> changes.add(Change.move(asset, amount, posed.label)));
            return replace(owner, ask, changes, isOfPlayer);
        }).thenCompose((code) -> code == RefusalCode.OWNER_FULL || code == RefusalCode.BALANCE_TOO_HIGH ||
            code == RefusalCode.DOCUMENT_IN_PLAY ? deliverLater(owner, ask, goods, posed.label) : Futures.of(code))
            .thenCompose((code) ->
            {
                Futures.requireUnlessDeleted(code == RefusalCode.VERSION_CONFLICT ? RefusalCode.NONE : code);
                return code != RefusalCode.VERSION_CONFLICT ? Futures.DONE : find(owner, ask.task().id()).thenCompose(
                    (left) -> left == null ? Futures.DONE : unpack(owner, left, answer, isOfPlayer).thenRun(() -> {}));
            });
    }

    /** The caller cannot take all goods now, so each part waits by itself. */
    private CompletableFuture<RefusalCode> deliverLater(
        final long owner, final StoredTask ask, final Goods goods, final String label)
    {
        final long callId = ask.task().callId();
        final Stream<Task> credit = goods.assets().isEmpty() ? Stream.empty() : Stream.of(new Task(Task.Sort.CREDIT,
            parts.environment.nextId(), callId, parts.nowMs(), owner, "", label, new Task.Terms(goods.assets(), null),
            null, 0));
        final List<Change> tasks =
            Stream.concat(credit, goods.documents().stream().map((it) -> parts.gifts.taskOf(callId, owner, it)))
            .map((it) -> it.put(parts.nowMs() + Plan.GRACE_MS)).toList();
        return replace(owner, ask, tasks, false).thenCompose((code) -> code != RefusalCode.NONE ?
            Futures.of(code) : parts.deliveries.deliverAll(owner, tasks).handle((ignored, away) -> code));
    }

    private CompletableFuture<RefusalCode> replace(
        final long owner, final StoredTask ask, final List<Change> successors, final boolean isOfPlayer)
    {
        return parts.store.commit(new Commit(owner, ask.task().callId(), Commit.Reads.NONE,
            Stream.concat(Stream.of(Books.delete(ask.document())), successors.stream()).toList(), null, false,
            isOfPlayer)).thenApply(CommitOutcome::code);
    }

    /** Returns null if the task is over. */
    private CompletableFuture<StoredTask> find(final long owner, final long id)
    {
        return Books.read(parts.store, owner).thenApply((books) ->
            Optional.ofNullable(books.waiting(Task.keyOf(id))).map(StoredTask::of).orElse(null));
    }
}
