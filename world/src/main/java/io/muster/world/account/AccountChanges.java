package io.muster.world.account;

import org.agrona.concurrent.EpochClock;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Changes an account in one transaction, together with an event for each difference. So a repeated request that changes
 * nothing emits nothing.
 */
record AccountChanges(
    AccountDatabase database, Renames renames, AccountEvents events, ChangeNotices notices, EpochClock clock)
{
    static final String BY_PLAYER = "player";
    static final String BY_OPERATOR = "operator";

    /** Statements for a locked account. */
    @FunctionalInterface
    interface AccountChange
    {
        void apply(AccountRows rows, AccountRow account);
    }

    private record Committed(AccountDifference difference, Runnable emission, long timeMs)
    {
    }

    /** Returns the account after the change. A deleted account is refused. */
    CompletableFuture<Account> apply(final long id, final String by, final AccountChange change)
    {
        return applyToAny(id, by, (rows, account) -> change.apply(rows, account.requirePresent()));
    }

    CompletableFuture<Account> applyToAny(final long id, final String by, final AccountChange change)
    {
        return database.write((rows) ->
        {
            final AccountRow before = rows.lock(id);
            final Account described = rows.describe(id, clock.time());
            final List<AccountRows.FormerRow> formers = FormerCredentials.addresses(rows, id, clock.time());
            change.apply(rows, before);

            final AccountDifference difference = new AccountDifference(before, described, rows.get(id),
                rows.describe(id, clock.time()), formers, FormerCredentials.addresses(rows, id, clock.time()));
            // The entry of a revocation has the time that the database has for it, so that the two can be compared.
            final boolean isRevoked = difference.rowAfter().keyEpoch() != before.keyEpoch() && !difference.isDeletion();
            return new Committed(difference, events.record(rows, id, difference.events(by)),
                isRevoked ? Revocations.lastMsOf(rows, id) : clock.time());
        }).thenApply((committed) ->
        {
            AccountErasure.of(committed.difference, committed.timeMs).ifPresent(database.erasures::add);
            if (committed.difference.isRenamed())
            {
                renames.sendAll();
            }
            if (committed.difference.isDeletion() || committed.difference.isClosing())
            {
                database.onDeleted();
            }
            committed.emission.run();
            notices.send(committed.difference);
            return committed.difference.after();
        });
    }
}
