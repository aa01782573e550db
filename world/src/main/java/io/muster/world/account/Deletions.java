package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.status.Counters;
import io.muster.world.friend.FriendChanges;
import io.muster.world.sql.Sql;
import io.muster.world.store.Store;
import io.muster.world.stream.EventPublisher;
import org.agrona.concurrent.status.AtomicCounter;

import java.sql.SQLException;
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
    static void begin(final Sql sql, final AccountRow account, final long nowMs) throws SQLException
    {
        Revocations.record(sql, account, RefusalCode.OWNER_DELETED);
        HeldCredentials.hold(sql, account.id(), account.banUntilMs(), nowMs);
        sql.update("UPDATE accounts SET name = '', name_high = NULL, name_low = NULL, password = '', " +
            "last_login_ms = 0, ban_until_ms = 0, ban_reason = '', deleted_ms = ? WHERE id = ?", nowMs, account.id());
        sql.update("DELETE FROM account_credentials WHERE account_id = ?", account.id());
        sql.update("DELETE FROM account_tokens WHERE account_id = ?", account.id());
        Guesses.forget(sql, account.id());
        sql.update("INSERT INTO account_deletions VALUES (?)", account.id());
    }

    static boolean isPending(final Sql sql, final long accountId) throws SQLException
    {
        return sql.first("SELECT 1 FROM account_deletions WHERE account_id = ?", (row) -> true, accountId) != null;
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
            .thenCompose((ignored) -> database.read((sql) ->
                sql.first("SELECT deleted_ms FROM accounts WHERE id = ?", (row) -> row.getLong(1), accountId)))
            .thenCompose((deletedMs) -> events.emitDeletion(accountId, deletedMs))
            .thenCompose((ignored) ->
                database.write((sql) -> sql.update("DELETE FROM account_deletions WHERE account_id = ?", accountId)))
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
        return database.read((sql) ->
        {
            pending.set(sql.first("SELECT count(*) FROM account_deletions", (row) -> row.getLong(1)));
            return sql.list(
                "SELECT account_id FROM account_deletions ORDER BY random() LIMIT " + SWEPT_MAX, (it) -> it.getLong(1));
        }).thenCompose((ids) -> CompletableFuture.allOf(ids.stream().map(this::finish)
            .toArray(CompletableFuture<?>[]::new)));
    }
}
