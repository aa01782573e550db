package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One pass over the work of an owner, in its order, from one read. Work that fails is put off, and never dropped. The
 * pass ends early if another node has changed a task, since that node then does the rest.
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
    private final ServiceParts parts;
    private final long owner;
    private final long release;
    private final boolean isUnseated;

    private long alarmMs = StoredTask.NEVER_MS;
    private int untried;

    /** @param isUnseated true if a seat of the owner has just ended, or a call has made room for a document. */
    WorkRound(final ServiceParts parts, final long owner, final boolean isUnseated)
    {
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
            final List<StoredTask> all = parts.deliveries.idle(books);
            final long startMs = parts.nowMs();
            untried = (int)all.stream().filter(StoredTask::isInInbox).count();
            return Futures.each(all, (it) -> step(it, startMs)).thenCompose((ignored) -> setAlarm(books));
        }).handle((ignored, error) -> untried);
    }

    private CompletableFuture<?> step(final StoredTask work, final long startMs)
    {
        final Long heldMs = linesOf(work).stream().map(heldUntilMs::get).filter(Objects::nonNull).findFirst()
            .orElse(null);
        if (heldMs != null)
        {
            // The search would find a due document outside the inbox again each second.
            return work.isInInbox() || work.dueMs() > startMs ? Futures.DONE :
                putOff(work, Reply.of(RefusalCode.STORE_AWAY), null, heldMs);
        }
        if (!isDue(work, startMs))
        {
            onWaiting(work, work.cause(), work.dueMs());
            return Futures.DONE;
        }
        // A new release begins with the work that has failed, so that the order holds.
        Futures.require(release == parts.catalog.release() ? RefusalCode.NONE : RefusalCode.VERSION_CONFLICT);
        untried -= work.isInInbox() ? 1 : 0;
        final byte[] key = work.trigger() == null ? null : work.task().failure() != null ?
            work.task().failure().key() : RunInput.newKey(parts.environment.secrets());
        return Futures.DONE.thenCompose((ignored) -> attempt(work, key))
            .exceptionally((error) -> Reply.of(ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY)))
            .thenCompose((reply) ->
            {
                Futures.require(reply.isRepeat() ? RefusalCode.VERSION_CONFLICT : RefusalCode.NONE);
                return reply.code() == RefusalCode.NONE ? Futures.DONE :
                    putOff(work, reply, key, nextMsOf(work, reply.code()));
            });
    }

    private boolean isDue(final StoredTask work, final long nowMs)
    {
        final boolean mayAwaitSeat = work.cause() == RefusalCode.DOCUMENT_IN_PLAY ||
            work.task().kind() == Task.Sort.ARRIVED ||
            work.cause() == RefusalCode.NONE && work.task().delays() > 0;
        return work.dueMs() <= nowMs || work.isReceived() && work.task().delays() == 0 || work.mayBeFixedBy(release) ||
            isUnseated && mayAwaitSeat;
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

    /** Returns NONE if the work is over, which it is also after a final refusal. */
    private CompletableFuture<Reply> attempt(final StoredTask work, final byte[] key)
    {
        final Reply over = Reply.OVER;
        if (work.trigger() == null)
        {
            return switch (work.task().kind())
            {
                case ASK -> parts.asks.resume(owner, work);
                case ARRIVED -> parts.gifts.unpack(owner, work);
                case VISIT -> new Visits(parts).step(owner, work);
                case REQUEST -> new WebRequests(parts).start(owner, work);
                case FOLLOW -> parts.purchases.follow(owner, work);
                default -> work.isInInbox() ? Futures.of(Reply.of(RefusalCode.RECEIVER_UNKNOWN)) :
                    parts.deliveries.deliver(owner, work.document()).thenApply((ignored) -> over);
            };
        }
        if (work.trigger() == Trigger.JOB && work.task().delays() == 0 && parts.catalog.isKnown() &&
            parts.catalog.find(Trigger.JOB, work.called()) == null)
        {
            // The job was removed before its time, so no run is owed.
            return parts.deliveries.commit(Commit.of(owner, Books.delete(work.document()))).thenApply((it) -> over);
        }
        final Document stored = work.document();
        final Document keyed = new Document(stored.collection(), stored.name(), stored.version(),
            Task.bytesOf(work.task().after(failureOf(work, over, key))));
        return parts.lanes.submit(new Request(owner, work.trigger(), work.called(), work.task().text(), null, 0, keyed))
            .thenApply((reply) ->
            reply.mayPass() || reply.isRepeat() || reply.code() == RefusalCode.OWNER_DELETED ? reply : over);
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
        final boolean isNews = TaskFailure.isLasting(reply.code()) && !work.hasFailed();
        return (isNews ? parts.failed.add(owner, work.task()) : Futures.of(true)).thenCompose((isListed) ->
        {
            if (!isListed)
            {
                return putOff(work, Reply.of(RefusalCode.STORE_AWAY), key, nextMsOf(work, RefusalCode.STORE_AWAY));
            }
            onWaiting(work, reply.code(), dueMs);
            return parts.deliveries.commit(Commit.of(owner, Books.delete(work.document()),
                work.put(work.task().after(failureOf(work, reply, key)), dueMs)));
        });
    }

    /** An addition since the read has written an alarm, which this commit either leaves or conflicts with. */
    private CompletableFuture<Void> setAlarm(final Books books)
    {
        final List<Document> old = books.waiting().stream().filter(DueNames::isAlarm).toList();
        final List<Change> next = alarmMs == StoredTask.NEVER_MS ? List.of() : List.of(Inboxes.alarm(alarmMs));
        return old.stream().map(Document::name).toList().equals(next.stream().map(Change::name).toList()) ?
            Futures.DONE : parts.deliveries.commit(Commit.of(owner,
            Stream.concat(old.stream().map(Books::delete), next.stream()).toArray(Change[]::new)));
    }
}
