package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One pass over the work of an owner, in its order, from one read. Work that fails is put off, and never dropped. The
 * pass ends early if another node has changed a task, since that node then does the rest.
 * <p>
 * Work that has failed for a lasting cause holds up nothing. So its repeats come last, and give way to new work.
 */
final class WorkRound
{
    /** Work that fails is put off by a time that doubles up to these limits: for a lasting cause, and otherwise. */
    private static final long LASTING_DELAY_MS_MAX = TimeUnit.MINUTES.toMillis(5);
    private static final long DELAY_MS_MAX = TimeUnit.SECONDS.toMillis(15);

    /** Work that has failed so often, which takes a week, is tried once a day and after each release. */
    private static final int FREQUENT_ATTEMPTS_MAX = 2_016;

    /** By the line of some sends, the time of the next attempt of the send that they must not overtake. */
    private final Map<String, Long> heldUntilMs = new HashMap<>();
    private final Queue<StoredTask> queue = new ArrayDeque<>();
    private final ServiceParts parts;
    private final BooleanSupplier hasNews;
    private final long owner;
    private final long release;
    private final boolean isUnseated;

    private long alarmMs = StoredTask.NEVER_MS;
    private long startMs;
    private int untried;
    private int repeats;
    /** The cause of one refusal, such as a seat, may refuse each batch, whose runs would all be in vain. */
    private boolean hasPutOff;

    /**
     * @param isUnseated true if a seat of the owner has just ended, or a call has made room for a document.
     * @param hasNews    true once another round waits.
     */
    WorkRound(final ServiceParts parts, final long owner, final boolean isUnseated, final BooleanSupplier hasNews)
    {
        this.hasNews = hasNews;
        this.parts = parts;
        this.owner = owner;
        this.isUnseated = isUnseated;
        release = parts.catalog.release();
    }

    /** Returns the number of tasks of the inbox that were read in vain. The future never fails. */
    CompletableFuture<Integer> start()
    {
        return Books.readWithInbox(parts.store, owner).thenCompose((books) ->
        {
            startMs = parts.nowMs();
            queue.addAll(parts.deliveries.idle(books).stream().sorted(Comparator.comparing(this::isRepeat)).toList());
            untried = (int)queue.stream().filter(StoredTask::isInInbox).count();
            return Futures.each(List.copyOf(queue), (it) -> queue.peek() == it ? step(queue.remove()) : Futures.DONE)
                .thenCompose((ignored) -> setAlarm(books));
        }).handle((ignored, error) -> untried);
    }

    /** A new release begins with the work that has failed, so that the order holds. */
    private boolean isRepeat(final StoredTask work)
    {
        return work.hasFailed() && !work.mayBeFixedBy(release);
    }

    private CompletableFuture<?> step(final StoredTask work)
    {
        final Long heldMs = heldUntilMsOf(work);
        if (heldMs != null)
        {
            // The search would find a due document outside the inbox again each second.
            return work.isInInbox() || work.dueMs() > startMs ? Futures.DONE :
                putOff(work, Reply.of(RefusalCode.STORE_AWAY), null, heldMs);
        }
        if (!isDue(work))
        {
            onWaiting(work, work.cause(), work.dueMs());
            return Futures.DONE;
        }
        final boolean givesWay = isRepeat(work) && repeats++ > 0 && hasNews.getAsBoolean();
        Futures.require(givesWay || release != parts.catalog.release() ?
            RefusalCode.VERSION_CONFLICT : RefusalCode.NONE);
        if (work.trigger() == Trigger.MATCH_ENDED)
        {
            return new MatchEnds(parts).isDue(owner, work.task()).thenCompose((isDue) -> isDue ? call(work) :
                onAttempted(work, Reply.of(RefusalCode.DOCUMENT_IN_PLAY), keyOf(work)));
        }
        if (work.trigger() != null && !isRemovedJob(work))
        {
            return call(work);
        }
        return Futures.attempt(() -> attempt(work))
            .exceptionally((error) -> Reply.of(ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY)))
            .thenCompose((reply) -> onAttempted(work, reply, null));
    }

    private Long heldUntilMsOf(final StoredTask work)
    {
        return heldUntilMs.isEmpty() ? null :
            linesOf(work).stream().map(heldUntilMs::get).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** The job was removed before its time, so no run is owed. */
    private boolean isRemovedJob(final StoredTask work)
    {
        return work.trigger() == Trigger.JOB && work.task().delays() == 0 && parts.catalog.isKnown() &&
            parts.catalog.find(Trigger.JOB, work.task().called()) == null;
    }

    /** New sends that follow each other share a commit. All attempts of work have the same key. */
    private CompletableFuture<Void> call(final StoredTask first)
    {
        final List<StoredTask> batch = Stream.concat(Stream.of(first), queue.stream()
            .takeWhile((it) -> isNewSend(first) && isNewSend(it)).limit(CallBatch.CALLS_MAX - 1)).toList();
        final List<Request> requests = batch.stream().map((it) -> Request.of(owner, it, keyOf(it))).toList();
        return parts.calls.submit(requests).thenCompose((replies) ->
        {
            IntStream.range(1, replies.size()).forEach((i) -> queue.remove());
            return Futures.each(IntStream.range(0, replies.size()).boxed().toList(), (i) ->
            {
                final Reply it = replies.get(i);
                final boolean isOver = !it.mayPass() && !it.isRepeat() && it.code() != RefusalCode.OWNER_DELETED;
                return onAttempted(batch.get(i), isOver ? Reply.OVER : it, requests.get(i).key());
            });
        });
    }

    private byte[] keyOf(final StoredTask work)
    {
        return work.task().failure() != null ? work.task().failure().key() : parts.keys.of(owner, work.task().id());
    }

    private boolean isNewSend(final StoredTask work)
    {
        return !hasPutOff && work.isInInbox() && work.trigger() == Trigger.TIMER && work.task().delays() == 0 &&
            heldUntilMsOf(work) == null;
    }

    /** @param reply NONE if the work is over, which it is also after a final refusal. */
    private CompletableFuture<Void> onAttempted(final StoredTask work, final Reply reply, final byte[] key)
    {
        untried -= work.isInInbox() ? 1 : 0;
        Futures.require(reply.isRepeat() ? RefusalCode.VERSION_CONFLICT : RefusalCode.NONE);
        return reply.code() == RefusalCode.NONE ? Futures.DONE : putOff(work, reply, key, nextMsOf(work, reply.code()));
    }

    private boolean isDue(final StoredTask work)
    {
        final boolean mayAwaitSeat = work.cause() == RefusalCode.DOCUMENT_IN_PLAY ||
            work.task().kind() == Task.Sort.ARRIVED ||
            work.cause() == RefusalCode.NONE && work.task().delays() > 0;
        return work.dueMs() <= startMs || work.isReceived() && work.task().delays() == 0 ||
            work.mayBeFixedBy(release) || isUnseated && mayAwaitSeat;
    }

    /** Returns the lines of a send: all sends between its two owners, and those with its record. */
    private static List<String> linesOf(final StoredTask work)
    {
        final Task task = work.task();
        final String pair = task.kind() + " " + task.account();
        return task.kind() == Task.Sort.SEND || task.kind() == Task.Sort.RUN && task.account() != 0 ?
            List.of(pair, pair + task.name()) : List.of();
    }

    /** A seat may last for hours, so it holds up only the sends of one record. */
    private void onWaiting(final StoredTask work, final RefusalCode cause, final long dueMs)
    {
        alarmMs = work.isInInbox() ? Math.min(alarmMs, dueMs) : alarmMs;
        if (cause != RefusalCode.NONE && !TaskFailure.isLasting(cause) && !linesOf(work).isEmpty())
        {
            heldUntilMs.put(linesOf(work).get(cause == RefusalCode.DOCUMENT_IN_PLAY ? 1 : 0), dueMs);
        }
    }

    private CompletableFuture<Reply> attempt(final StoredTask work)
    {
        return switch (work.task().kind())
        {
            case RUN -> parts.commit(owner, Books.delete(work.document())).thenApply((ignored) -> Reply.OVER);
            case ASK -> parts.asks.resume(owner, work);
            case ARRIVED -> parts.gifts.unpack(owner, work);
            case VISIT -> new Visits(parts).step(owner, work);
            case REQUEST -> new WebRequests(parts).start(owner, work);
            case FOLLOW -> parts.purchases.follow(owner, work);
            case CHECK -> new PurchaseChecks(parts).run(owner, work);
            default -> work.isInInbox() ? Futures.of(Reply.of(RefusalCode.RECEIVER_UNKNOWN)) :
                parts.deliveries.deliver(owner, work.document()).thenApply((ignored) -> Reply.OVER);
        };
    }

    private TaskFailure failureOf(final StoredTask work, final Reply reply, final byte[] key)
    {
        final TaskFailure earlier = work.task().failure();
        return new TaskFailure(reply.code(), reply.text(), reply.callId(),
            earlier == null ? parts.nowMs() : earlier.sinceMs(), release, work.order(), key);
    }

    private long nextMsOf(final StoredTask work, final RefusalCode code)
    {
        final int delays = work.task().delays();
        final long delayMsMax = !TaskFailure.isLasting(code) ? DELAY_MS_MAX :
            delays < FREQUENT_ATTEMPTS_MAX ? LASTING_DELAY_MS_MAX : TimeUnit.DAYS.toMillis(1);
        return code == RefusalCode.RECEIVER_UNKNOWN ? StoredTask.NEVER_MS :
            parts.nowMs() + Math.min(delayMsMax, 1_000L << Math.min(delays, 20));
    }

    /** The list of failed work gets its entry first. If that fails, the next attempt follows soon. */
    private CompletableFuture<Void> putOff(final StoredTask work, final Reply reply, final byte[] key, final long dueMs)
    {
        hasPutOff = true;
        final boolean isNews = TaskFailure.isLasting(reply.code()) && !work.hasFailed();
        return (isNews ? parts.failed.add(owner, work.task()) : Futures.of(true)).thenCompose((isListed) ->
        {
            if (!isListed)
            {
                return putOff(work, Reply.of(RefusalCode.STORE_AWAY), key, nextMsOf(work, RefusalCode.STORE_AWAY));
            }
            onWaiting(work, reply.code(), dueMs);
            return parts.commit(owner, Books.delete(work.document()),
                work.put(work.task().after(failureOf(work, reply, key)), dueMs));
        });
    }

    /** An addition since the read has written an alarm, which this commit either leaves or conflicts with. */
    private CompletableFuture<Void> setAlarm(final Books books)
    {
        final List<Document> old = books.waiting().stream().filter(DueNames::isAlarm).toList();
        final List<Change> next = alarmMs == StoredTask.NEVER_MS ? List.of() : List.of(Inboxes.alarm(alarmMs));
        return old.stream().map(Document::name).toList().equals(next.stream().map(Change::name).toList()) ?
            Futures.DONE : parts.commit(owner,
            Stream.concat(old.stream().map(Books::delete), next.stream()).toArray(Change[]::new));
    }
}
