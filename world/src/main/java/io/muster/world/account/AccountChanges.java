package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.world.stream.EventPublisher;
import io.muster.world.stream.EventType;
import org.agrona.concurrent.EpochClock;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * Changes an account in one transaction, and emits an event for each difference after the commit. So a repeated request
 * that changes nothing emits nothing.
 */
record AccountChanges(AccountDatabase database, Renames renames, EventPublisher events, EpochClock clock)
{
    static final String BY_PLAYER = "player";
    static final String BY_OPERATOR = "operator";

    /** Statements for a locked account. */
    @FunctionalInterface
    interface AccountChange
    {
        void apply(AccountRows rows, AccountRow account);
    }

    private record Difference(AccountRow before, Account described, AccountRow after, Account account)
    {
    }

    /** Returns the account after the change. */
    CompletableFuture<Account> apply(final long id, final String by, final AccountChange change)
    {
        return database.write((rows) ->
        {
            final AccountRow before = rows.lock(id).requirePresent();
            final Account described = rows.describe(id, clock.time());
            change.apply(rows, before);
            return new Difference(before, described, rows.get(id), rows.describe(id, clock.time()));
        }).thenApply((difference) ->
        {
            if (!difference.after.isDeleted())
            {
                announce(id, by, difference);
            }
            return difference.account;
        });
    }

    private void announce(final long id, final String by, final Difference difference)
    {
        final String key = "account/" + id;
        final AccountRow before = difference.before;
        final AccountRow after = difference.after;
        if (!after.name().equals(before.name()))
        {
            renames.sendAll();
            events.emit(EventType.ACCOUNT_RENAMED, key, id, by);
        }
        final List<Credential> credentials = difference.account.credentials();
        difference.described.credentials().stream().filter((it) -> !credentials.contains(it))
            .forEach((it) -> events.emit(EventType.CREDENTIAL_UNLINKED, key, id, it.id(), wordOf(it.kind()), by));
        credentials.stream().filter((it) -> !difference.described.credentials().contains(it))
            .forEach((it) -> events.emit(EventType.CREDENTIAL_LINKED, key, id, it.id(), wordOf(it.kind()), by));
        if (difference.account.isEmailVerified() && !difference.described.isEmailVerified())
        {
            events.emit(EventType.EMAIL_VERIFIED, key, id);
        }
        if (after.hasPassword() && !after.password().equals(before.password()))
        {
            events.emit(EventType.PASSWORD_CHANGED, key, id, by);
        }
        if (after.keyEpoch() != before.keyEpoch() && after.banUntilMs() == before.banUntilMs())
        {
            events.emit(EventType.ACCOUNT_LOGGED_OUT, key, id, by);
        }
    }

    /** A login has created an account, and has committed. */
    void onCreated(final long id, final CredentialKind kind)
    {
        events.emit(EventType.ACCOUNT_CREATED, "account/" + id, id, wordOf(kind));
    }

    private static String wordOf(final CredentialKind kind)
    {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
