package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.status.Counters;
import io.muster.world.friend.FriendChanges;
import io.muster.world.store.Store;
import io.muster.world.stream.EventPublisher;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Deletes accounts in three steps, since accounts and documents are in different databases. One transaction removes
 * everything personal from the account and records the deletion. Then the account leaves its friends and the store
 * erases the owner, and then the record is removed. Any node continues a recorded deletion. The id stays, so that it is
 * never used again.
 */
final class Deletions
{
    /** Deletions that one sweep continues. */
    private static final int SWEPT_MAX = 64;

    private final Map<Long, CompletableFuture<Void>> running = new ConcurrentHashMap<>();
    private final AccountDatabase database;
    private final Store store;
    private final FriendChanges friends;
    private final EventPublisher events;
    private final AtomicCounter pending;
    private final Supplier<AccountHooks> hooks;

    Deletions(
        final AccountDatabase database,
        final Store store,
        final FriendChanges friends,
        final EventPublisher events,
        final Counters counters,
        final Supplier<AccountHooks> hooks)
    {
        this.hooks = hooks;
        this.database = database;
        this.store = store;
        this.friends = friends;
        this.events = events;
        pending = counters.counter("account_deletions_pending", "deleted accounts that the store has not erased yet");
    }

    /** Takes the first step for a locked account. */
    static void begin(final AccountRows rows, final AccountRow account, final long nowMs)
    {
        Revocations.record(rows, account, RefusalCode.OWNER_DELETED, nowMs);
        HeldCredentials.hold(rows, account.id(), account.banUntilMs(), nowMs);
        rows.set(account.id(), "name", "", "name_high", null, "name_low", null, "password", "", "last_login_ms", 0L,
            "ban_until_ms", 0L, "ban_reason", "", "deleted_ms", nowMs);
        rows.beginDeletion(account.id());
    }

    /** Takes the other steps for an account that is deleted. The future never fails: a later sweep tries again. */
    CompletableFuture<Void> finish(final long accountId)
    {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        final CompletableFuture<Void> earlier = running.putIfAbsent(accountId, done);
        if (earlier != null)
        {
            return earlier;
        }
        friends.removeAll(accountId)
            .thenCompose((ignored) -> hooks.get().settle(accountId))
            .thenCompose((ignored) -> store.erase(accountId))
            .thenRun(() -> friends.reportToBlockers(accountId))
            .thenCompose((ignored) -> database.read((rows) -> rows.deletingSinceMs(accountId)))
            .thenCompose((deletedMs) ->
                deletedMs == 0 ? CompletableFuture.completedFuture(null) : events.emitDeletion(accountId, deletedMs))
            .thenCompose((ignored) -> database.change((rows) -> rows.removeDeletion(accountId)))
            .whenComplete((ignored, error) ->
            {
                running.remove(accountId);
                done.complete(null);
            });
        return done;
    }

    /** Continues recorded deletions. The random order keeps those of one absent shard from blocking the others. */
    CompletableFuture<Void> finishAll()
    {
        return database.read((rows) ->
        {
            pending.set(rows.deletionCount());
            return rows.deletions(SWEPT_MAX);
        }).thenCompose((ids) -> CompletableFuture.allOf(ids.stream().map(this::finish)
            .toArray(CompletableFuture<?>[]::new)));
    }
}
