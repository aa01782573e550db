package io.muster.world.friend;

import io.muster.codecs.FriendAction;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportFriendChangeEncoder;
import io.muster.world.link.Outbox;
import io.muster.world.link.RecordSearch;
import io.muster.world.store.Store;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the changes of relations, and reports them to the master, which makes the session nodes of both accounts load
 * their lists. Changes that share an account run one after the other, since they would only conflict. Any thread may
 * call the methods, and none blocks.
 */
public final class FriendChanges
{
    /** Changes that run or wait. A further one fails with STORE_AWAY, and its sender repeats it. */
    private static final int CHANGES_MAX = 4_096;

    private final Map<FriendChange, CompletableFuture<Void>> open = new HashMap<>();
    private final Map<Long, CompletableFuture<Void>> lastByAccount = new HashMap<>();
    /** While the link is down a command stays in the outbox, where its repeats must not pile up. */
    private final Set<ChangeReport> unsent = ConcurrentHashMap.newKeySet();
    private final FriendPairs pairs;
    private final FriendLists lists;
    private final Outbox outbox;

    private record ChangeReport(long accountId, long connectionId, long callId)
    {
    }

    public FriendChanges(final Store store, final Outbox outbox)
    {
        pairs = new FriendPairs(store);
        lists = new FriendLists(store);
        this.outbox = outbox;
    }

    /** Ends all friendships and requests of an account that is about to be erased. It may be repeated. */
    public CompletableFuture<Void> removeAll(final long accountId)
    {
        return lists.read(accountId).thenCompose((document) -> CompletableFuture.allOf(document.related().stream()
            .map((otherId) -> apply(new FriendChange(accountId, otherId, FriendAction.REMOVE, 0, 0)))
            .toArray(CompletableFuture<?>[]::new)));
    }

    /** Makes the online blockers of a deleted account load their lists. After a failure they do so within minutes. */
    public void reportToBlockers(final long accountId)
    {
        reportAll(new RecordSearch("blocks").where("blocked", accountId).columns("account"));
    }

    private void reportAll(final RecordSearch search)
    {
        outbox.queries().find(search).thenAccept((page) ->
        {
            page.records().forEach((it) -> report(it.path("account").asLong(), 0, 0));
            if (page.next() != null)
            {
                reportAll(search.after(page.next()));
            }
        });
    }

    /** Applies a change and reports it for the other account. The future fails with a {@link FriendRefusal}. */
    CompletableFuture<Void> apply(final FriendChange change)
    {
        final CompletableFuture<Void> admitted = new CompletableFuture<>();
        final CompletableFuture<Void> done = enqueue(change, admitted);
        admitted.complete(null);
        return done;
    }

    /** @param admitted completes outside the lock, so that the store is never called with the lock held. */
    private synchronized CompletableFuture<Void> enqueue(
        final FriendChange change, final CompletableFuture<Void> admitted)
    {
        if (open.containsKey(change))
        {
            return open.get(change);
        }
        if (open.size() == CHANGES_MAX)
        {
            return CompletableFuture.failedFuture(new FriendRefusal(RefusalCode.STORE_AWAY));
        }

        final CompletableFuture<Void> done = CompletableFuture.allOf(admitted,
            lastByAccount.getOrDefault(change.accountId(), admitted),
            lastByAccount.getOrDefault(change.otherId(), admitted))
            .exceptionally((earlierFailure) -> null)
            .thenCompose((ignored) -> pairs.apply(change))
            .thenRun(() -> report(change.otherId(), 0, 0))
            .whenComplete((ignored, failure) -> dequeue(change));
        open.put(change, done);
        lastByAccount.put(change.accountId(), done);
        lastByAccount.put(change.otherId(), done);
        return done;
    }

    private synchronized void dequeue(final FriendChange change)
    {
        final CompletableFuture<Void> done = open.remove(change);
        lastByAccount.remove(change.accountId(), done);
        lastByAccount.remove(change.otherId(), done);
    }

    /** Reports that the list of an account has changed. @param callId the call that the new list answers, or 0. */
    void report(final long accountId, final long connectionId, final long callId)
    {
        final ChangeReport report = new ChangeReport(accountId, connectionId, callId);
        if (unsent.add(report))
        {
            outbox.command((buffer, header) ->
            {
                unsent.remove(report);
                return new ReportFriendChangeEncoder().wrapAndApplyHeader(buffer, 0, header)
                    .accountId(accountId).connectionId(connectionId).callId(callId).limit();
            });
        }
    }
}
