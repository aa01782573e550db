package io.muster.world.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.Owners;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Change;
import io.muster.world.store.OwnerState;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lets operators see, retry and cancel work. Any thread may call the methods. A future fails if the store is away. */
public final class WorkOperations
{
    /** Attempts of a change while the work changes too. */
    private static final int ATTEMPTS_MAX = 30;
    private static final long PAUSE_MS = 100;

    private final ServiceParts parts;

    /** The end of a retry or a cancellation. */
    public enum Outcome
    {
        DONE, WAITING, CANCELLED,

        /** The account has no such work, or not any more. */
        ABSENT,

        /** A retry before the time of the work, or a cancellation of work that others rely on. */
        REFUSED
    }

    WorkOperations(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** Returns a page of the failed work of all accounts, the oldest first. */
    public CompletableFuture<ObjectNode> failed(final long after, final int limit)
    {
        return parts.agent.enter(() -> parts.failed.list(after, limit + 1).thenCompose((all) ->
            Futures.map(all.stream().limit(limit).toList(), this::jsonWithKeyOf).thenApply((items) ->
            {
                final ObjectNode page = pageOf(items.stream());
                return all.size() > limit ? page.put("next", Long.toString(all.get(limit - 1).entry().number())) : page;
            })));
    }

    private CompletableFuture<ObjectNode> jsonWithKeyOf(final FailedWork.Listed it)
    {
        final ObjectNode json = jsonOf(it.owner(), it.work());
        return !Owners.isShared(it.owner()) ? Futures.of(json) :
            Books.read(parts.store, it.owner()).thenApply((books) -> json.put("owner", books.key()));
    }

    /** The account 0 also stands for each other owner that is no account, if its work has failed. */
    private CompletableFuture<Long> ownerOf(final long accountId, final String id)
    {
        return accountId != 0 ? Futures.of(accountId) : find(Books.CLUSTER, id).thenCompose((own) -> own.isPresent() ?
            Futures.of(Books.CLUSTER) : parts.failed.list(0, Integer.MAX_VALUE).thenApply((all) -> all.stream()
            .filter((it) -> !Owners.isAccount(it.owner()) && idOf(it.work()).equals(id))
            .map(FailedWork.Listed::owner).findFirst().orElse(Books.CLUSTER)));
    }

    /** Returns a page of all work of an account, which may be 0. */
    public CompletableFuture<ObjectNode> of(final long accountId, final long after, final int limit)
    {
        final long owner = Books.ownerOf(accountId);
        return Books.readWithInbox(parts.store, owner).thenApply(Books::work).thenApply((all) ->
        {
            final ObjectNode page = pageOf(all.stream().skip(after).limit(limit).map((it) -> jsonOf(owner, it)));
            return all.size() - limit > after ? page.put("next", Long.toString(after + limit)) : page;
        });
    }

    /** Returns the assets in the open offers of an account whose collection of services was read. */
    public static Map<String, Long> offeredBy(final OwnerState account)
    {
        final Map<String, Long> sums = new TreeMap<>();
        Books.of(account).work().stream().map(StoredTask::task).filter((it) -> it.kind() == Task.Sort.OFFER)
            .forEach((it) -> it.terms().given().forEach((asset, amount) -> sums.merge(asset, amount, Long::sum)));
        return sums;
    }

    private static ObjectNode pageOf(final Stream<ObjectNode> items)
    {
        final ObjectNode page = Task.JSON.createObjectNode();
        page.putArray("items").addAll(items.toList());
        return page;
    }

    private static ObjectNode jsonOf(final long owner, final StoredTask work)
    {
        final Task task = work.task();
        final String kind = kindOf(work);
        final ObjectNode json = Task.JSON.createObjectNode().put("id", idOf(work))
            .put("accountId", Books.accountOf(owner)).put("kind", kind).put("name", switch (kind)
            {
                case "hook" -> work.trigger().name();
                case "delivery" -> task.kind().name();
                case "request", "document" -> task.name();
                default -> task.returnsDocument() ? task.name() : task.terms() == null ? task.called() : task.text();
            }).put("state", work.hasFailed() ? "failed" : task.delays() > 0 ? "delayed" : "scheduled")
            .put("attempts", task.delays());
        if (work.dueMs() != StoredTask.NEVER_MS)
        {
            json.put("dueMs", work.dueMs());
        }
        if (kind.equals("timer") || kind.equals("offer"))
        {
            json.put("key", work.key().substring(1));
        }
        if (kind.equals("visit"))
        {
            json.put("visited", Task.read(task.text(), Visits.Reach.class).visited());
        }
        if (Owners.isAccount(task.account()))
        {
            json.put("otherId", task.account());
        }
        if (task.failure() != null)
        {
            final TaskFailure it = task.failure();
            json.put("code", it.code().name()).put("sinceMs", it.sinceMs()).put("callId", it.callId())
                .put("detail", new Reply(it.code(), it.detail(), 0).explanation());
        }
        return json.put("value", task.terms() == null ? task.text() : Task.JSON.valueToTree(task.terms()).toString());
    }

    private static String idOf(final StoredTask work)
    {
        return Long.toHexString(work.task().id());
    }

    private static String kindOf(final StoredTask work)
    {
        if (work.trigger() == null)
        {
            return switch (work.task().kind())
            {
                case OFFER -> "offer";
                case ASK -> "question";
                case ARRIVED -> "document";
                case VISIT -> "visit";
                case REQUEST -> "request";
                case FOLLOW, CHECK -> "purchase";
                default -> work.isInInbox() ? "returned" : "delivery";
            };
        }
        return work.trigger() == Trigger.JOB ? "job" : work.trigger() != Trigger.TIMER ? "hook" :
            work.isReceived() ? "send" : "timer";
    }

    /** Tries work again now. Returned work is applied to its sender. */
    public CompletableFuture<Outcome> retry(final long accountId, final String id)
    {
        return parts.agent.enter(() -> ownerOf(accountId, id).thenCompose((owner) -> retryAt(owner, id)));
    }

    private CompletableFuture<Outcome> retryAt(final long owner, final String id)
    {
        return change(owner, id, 1, (work) -> work.task().delays() == 0 && work.dueMs() > parts.nowMs() ?
            Futures.of(Outcome.REFUSED) : replace(owner, work, dueNow(owner, work))
            .thenCompose((ignored) -> parts.due.visit(owner)).thenCompose((ignored) -> find(owner, id))
            .thenApply((left) -> left.isEmpty() ? Outcome.DONE : Outcome.WAITING));
    }

    private List<Change> dueNow(final long owner, final StoredTask work)
    {
        final Task task = work.task();
        if (work.isInInbox() && task.terms() != null)
        {
            return List.of(task.credit(owner, task.terms().given()).put(parts.nowMs()));
        }
        final Task.Sort applied = task.returnsDocument() ? Task.Sort.ARRIVED : Task.Sort.RUN;
        return !work.isInInbox() ? List.of(work.put(task, parts.nowMs())) : List.of(Inboxes.alarm(0),
            work.put(task.kind() == Task.Sort.RETURNED ? task.as(applied, task.id(), 0) : task, parts.nowMs()));
    }

    /** Drops work. An offer or a question is refunded, and a job goes on at its next time. */
    public CompletableFuture<Outcome> cancel(final long accountId, final String id)
    {
        return parts.agent.enter(() -> ownerOf(accountId, id).thenCompose((owner) -> cancelAt(owner, id)));
    }

    private CompletableFuture<Outcome> cancelAt(final long owner, final String id)
    {
        return change(owner, id, 1, (work) -> kindOf(work).equals("delivery") || Purchases.isOwed(work) ?
            Futures.of(Outcome.REFUSED) :
            (work.task().kind() == Task.Sort.OFFER ? parts.deliveries.deliver(owner, work.document()) :
            work.task().kind() == Task.Sort.ASK ? parts.asks.cancel(owner, work) :
            replace(owner, work, successorsOf(work))).thenApply((ignored) -> Outcome.CANCELLED));
    }

    private List<Change> successorsOf(final StoredTask work)
    {
        final Catalog.Method job =
            work.trigger() == Trigger.JOB ? parts.catalog.find(Trigger.JOB, work.task().called()) : null;
        return job != null ? List.of(Jobs.next(job, parts.environment, Math.max(parts.nowMs(), work.task().timeMs()))) :
            work.trigger() == Trigger.ACCOUNT_CREATED ? List.of(Books.touch(Books.CREATED)) : List.of();
    }

    private CompletableFuture<Void> replace(final long owner, final StoredTask work, final List<Change> successors)
    {
        return parts.commit(owner,
            Stream.concat(Stream.of(Books.delete(work.document())), successors.stream()).toArray(Change[]::new));
    }

    /** An offer that was just accepted has the code OFFER_UNKNOWN. */
    private CompletableFuture<Outcome> change(
        final long owner, final String id, final int attempt,
        final Function<StoredTask, CompletableFuture<Outcome>> step)
    {
        return find(owner, id).thenCompose((found) -> found.map(step).orElse(Futures.of(Outcome.ABSENT)))
            .exceptionallyCompose((error) ->
            {
                final RefusalCode code = ReadRefusal.codeOf(error, RefusalCode.NONE);
                return code == RefusalCode.OFFER_UNKNOWN ? Futures.of(Outcome.ABSENT) :
                    code != RefusalCode.VERSION_CONFLICT || attempt == ATTEMPTS_MAX ?
                    CompletableFuture.failedFuture(error) :
                    parts.agent.pause(PAUSE_MS).thenCompose((ignored) -> change(owner, id, attempt + 1, step));
            });
    }

    private CompletableFuture<Optional<StoredTask>> find(final long owner, final String id)
    {
        return Books.readWithInbox(parts.store, owner)
            .thenApply((books) -> books.work().stream().filter((it) -> idOf(it).equals(id)).findFirst());
    }
}
