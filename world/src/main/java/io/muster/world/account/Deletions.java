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
 * <p>
 * A player's deletion may be a thief's. So if an address can undo it, the account is only closed at first: it loses all
 * ways in, and keeps its name and its data for a period.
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

    /** Closes a locked account that has a verified or a former address, and otherwise takes the first step. */
    static void byPlayer(final AccountRows rows, final AccountRow account, final long nowMs)
    {
        keepCredentials(rows, account.id(), nowMs);
        if (FormerCredentials.addresses(rows, account.id(), nowMs).isEmpty())
        {
            begin(rows, account, nowMs);
        }
        else
        {
            close(rows, account, nowMs);
        }
    }

    /** Keeps the address and the devices of a locked account that is about to be closed. */
    static void keepCredentials(final AccountRows rows, final long id, final long nowMs)
    {
        rows.credentials(id).forEach((it) ->
        {
            Recovery.beforeUnlink(rows, id, it.id(), nowMs);
            FormerCredentials.keepDevice(rows, id, it.id());
        });
    }

    /** Removes all ways into a locked account, and sets the time of its deletion. */
    static void close(final AccountRows rows, final AccountRow account, final long nowMs)
    {
        final long id = account.id();
        Revocations.record(rows, account, RefusalCode.OWNER_DELETED, nowMs);
        rows.credentials(id).forEach((it) -> rows.removeCredential(id, it.id()));
        rows.setPassword(id, "");
        rows.forgetGuesses(id);
        rows.setNumbers(id, Map.of(AccountNumber.DELETION_MS, nowMs + FormerCredentials.PERIOD_MS));
    }

    static boolean isClosed(final AccountRows rows, final long id)
    {
        return AccountNumber.DELETION_MS.in(rows.numbers(id)) != 0;
    }

    /** Cancels the deletion of a locked account, if it is closed. */
    static void reopen(final AccountRows rows, final long id)
    {
        if (isClosed(rows, id))
        {
            rows.setNumbers(id, Map.of(AccountNumber.DELETION_MS, 0L));
        }
    }

    /** Forgets the former addresses that have expired, and takes the first step for closed accounts that are due. */
    static CompletableFuture<Void> expire(final AccountChanges changes)
    {
        final long nowMs = changes.clock().time();
        return changes.database().read((rows) -> rows.withExpiries(nowMs, SWEPT_MAX)).thenCompose((ids) ->
            CompletableFuture.allOf(ids.stream().distinct().map((id) ->
            changes.applyToAny(id, AccountChanges.BY_PLAYER, (rows, account) -> expire(rows, account, nowMs)))
            .toArray(CompletableFuture<?>[]::new)));
    }

    private static void expire(final AccountRows rows, final AccountRow account, final long nowMs)
    {
        FormerCredentials.forget(rows, account.id(), (it) -> it.isAddress() && it.untilMs() <= nowMs);
        final long dueMs = AccountNumber.DELETION_MS.in(rows.numbers(account.id()));
        if (dueMs != 0 && dueMs <= nowMs)
        {
            begin(rows, account, nowMs);
        }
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
