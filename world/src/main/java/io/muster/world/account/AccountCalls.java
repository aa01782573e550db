package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.world.account.AccountChanges.AccountChange;
import io.muster.world.link.Caller;
import io.muster.world.sql.Sql;
import org.agrona.concurrent.EpochClock;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** The calls with which a player reads and changes its own account. Each returns the account after the call. */
final class AccountCalls
{
    /** Credentials of one account. A further one is refused with CREDENTIALS_TOO_MANY. */
    static final int CREDENTIALS_MAX = 12;
    private static final AccountChange NO_CHANGE = (sql, account) -> {};

    private final AccountChanges changes;
    private final AccountDatabase database;
    private final Passwords passwords;
    private final IdentityProviders providers;
    private final EpochClock clock;
    private final Supplier<AccountHooks> hooks;

    AccountCalls(
        final AccountChanges changes,
        final Passwords passwords,
        final IdentityProviders providers,
        final EpochClock clock,
        final Supplier<AccountHooks> hooks)
    {
        this.hooks = hooks;
        this.changes = changes;
        database = changes.database();
        this.passwords = passwords;
        this.providers = providers;
        this.clock = clock;
    }

    CompletableFuture<Account> describe(final Caller call)
    {
        return database.read((sql) ->
            AccountTables.describe(sql, authorize(call, AccountTables.get(sql, call.accountId())).id(), clock.time()));
    }

    /** Checks that a credential is one of the account's. The future fails with CREDENTIAL_WRONG otherwise. */
    CompletableFuture<Account> confirm(
        final Caller call, final CredentialKind kind, final String subject, final byte[] secret)
    {
        return AccountRefusal.restartIfOvertaken(() -> read(call).thenCompose((account) -> switch (kind)
        {
            case EMAIL, NAME -> requireLinked(account,
                kind == CredentialKind.EMAIL ? CredentialKey.ofEmail(subject) : CredentialKey.ofName(account.id()))
                .thenCompose((linked) -> passwords.verify(call, linked, secret));
            default -> providers.verify(call, kind, secret).thenCompose((key) -> requireLinked(account, key))
                .thenApply((linked) -> (Void)null);
        })).thenCompose((ignored) -> describe(call));
    }

    private CompletableFuture<AccountRow> requireLinked(final AccountRow account, final CredentialKey key)
    {
        return database.read((sql) ->
        {
            final AccountTables.LinkedAccount found = AccountTables.find(sql, key);
            AccountRefusal.require(found != null && found.account().id() == account.id(), RefusalCode.CREDENTIAL_WRONG);
            return found.account();
        });
    }

    CompletableFuture<Account> rename(final Caller call, final String name)
    {
        return read(call).thenCompose((first) -> checked(call, name).thenCompose(
            (given) -> AccountRefusal.restartIfOvertaken(() -> changeOnce(call, renaming(first, given)))));
    }

    private CompletableFuture<String> checked(final Caller call, final String name)
    {
        return hooks.get().checkName(call.accountId(), name).thenApply(AccountRefusal::nameOf);
    }

    /** A name that was given since the call began stays, since the call may be a late repeat of an earlier call. */
    private AccountChange renaming(final AccountRow first, final String name)
    {
        return (sql, locked) -> changes.renames().rename(sql, locked,
            locked.name().equals(first.name()) ? name : locked.name());
    }

    /** Adds a credential. @param subject for the kind NAME, a new name of the account, or empty. */
    CompletableFuture<Account> link(
        final Caller call, final CredentialKind kind, final String subject, final byte[] secret)
    {
        return read(call).thenCompose((first) -> AccountRefusal.restartIfOvertaken(() -> switch (kind)
        {
            case EMAIL -> linkPassword(call, CredentialKey.ofEmail(subject), NO_CHANGE, secret);
            case NAME -> subject.isEmpty() ? linkPassword(call, CredentialKey.ofName(first.id()), NO_CHANGE, secret) :
                checked(call, subject).thenCompose((name) ->
                linkPassword(call, CredentialKey.ofName(first.id()), renaming(first, name), secret));
            default -> providers.verify(call, kind, secret)
                .thenCompose((key) -> changeOnce(call, (sql, locked) -> addCredential(sql, locked, key)));
        }));
    }

    /** An account has one password. The first link sets it, and a further link must prove it. */
    private CompletableFuture<Account> linkPassword(
        final Caller call, final CredentialKey key, final AccountChange renaming, final byte[] password)
    {
        return read(call).thenCompose((account) ->
        {
            final CompletableFuture<String> hashed = !account.hasPassword() ? passwords.hashNew(call, password) :
                passwords.verify(call, account, password).thenApply((ignored) -> account.password());
            return hashed.thenCompose((hash) -> changeOnce(call, (sql, locked) ->
            {
                addCredential(sql, locked.requirePasswordOf(account), key);
                AccountTables.setPassword(sql, locked.id(), hash);
                renaming.apply(sql, locked);
            }));
        });
    }

    private void addCredential(final Sql sql, final AccountRow account, final CredentialKey key) throws SQLException
    {
        final AccountTables.LinkedAccount found = AccountTables.find(sql, key);
        if (found != null)
        {
            AccountRefusal.require(found.account().id() == account.id(), RefusalCode.CREDENTIAL_TAKEN);
            return;
        }
        final List<Credential> credentials = AccountTables.credentials(sql, account.id());
        AccountRefusal.require(key.kind() != CredentialKind.EMAIL ||
            credentials.stream().noneMatch((it) -> it.kind() == CredentialKind.EMAIL), RefusalCode.CREDENTIAL_PRESENT);
        AccountRefusal.require(credentials.size() < CREDENTIALS_MAX, RefusalCode.CREDENTIALS_TOO_MANY);
        AccountTables.link(sql, account.id(), key, clock.time());
    }

    /** Removes a credential and the tokens of its logins. An unknown id changes nothing, since it may be a repeat. */
    CompletableFuture<Account> unlink(final Caller call, final long credentialId)
    {
        // A free credential would open a new account without the mute.
        if (call.mutedUntilMs() > clock.time())
        {
            return CompletableFuture.failedFuture(new AccountRefusal(
                RefusalCode.MUTED, call.mutedUntilMs() == AccountRow.FOREVER ? 0 : call.mutedUntilMs(), ""));
        }

        return change(call, (sql, account) -> AccountTables.unlink(sql, account.id(), credentialId));
    }

    CompletableFuture<Account> changePassword(final Caller call, final byte[] oldPassword, final byte[] newPassword)
    {
        return once(call, () -> read(call).thenCompose((account) ->
        {
            AccountRefusal.require(account.hasPassword(), RefusalCode.PASSWORD_NONE);
            PasswordRules.check(newPassword);
            return passwords.verify(call, account, oldPassword)
                .thenCompose((ignored) -> passwords.hashNew(call, newPassword))
                .thenCompose((hash) -> changeOnce(call, (sql, locked) ->
                {
                    AccountTables.setPassword(sql, locked.requirePasswordOf(account).id(), hash);
                    Guesses.forget(sql, locked.id());
                    Revocations.record(sql, locked, RefusalCode.ACCOUNT_LOGGED_OUT);
                }));
        }));
    }

    /** Ends one token. The row stays, because it shows that the token's network is known to the account. */
    CompletableFuture<Account> endToken(final Caller call, final byte[] token)
    {
        return change(call, (sql, account) -> sql.update(
            "UPDATE account_tokens SET expires_ms = 0 WHERE account_id = ? AND hash = ?",
            account.id(), Digests.sha256(token)));
    }

    CompletableFuture<Account> logOutEverywhere(final Caller call)
    {
        return once(call,
            () -> changeOnce(call, (sql, account) -> Revocations.record(sql, account, RefusalCode.ACCOUNT_LOGGED_OUT)));
    }

    CompletableFuture<Account> delete(final Caller call)
    {
        return once(call, () -> changeOnce(call, (sql, account) ->
        {
            HeldCredentials.hold(sql, account.id(), call.mutedUntilMs(), clock.time());
            Deletions.begin(sql, account, clock.time());
        }));
    }

    /** A call that has logged out its own connection would refuse its repeat. The repeat gets the reply instead. */
    private CompletableFuture<Account> once(final Caller call, final Supplier<CompletableFuture<Account>> steps)
    {
        return AccountRefusal.restartIfOvertaken(steps).exceptionallyCompose((error) -> database.read((sql) ->
        {
            if (AccountTables.get(sql, call.accountId()).lastCall() != Digests.of(call))
            {
                return CompletableFuture.<Account>failedFuture(error);
            }
            return CompletableFuture.completedFuture(AccountTables.describe(sql, call.accountId(), clock.time()));
        }).thenCompose(Function.identity()));
    }

    /** A repeat on a slow node must not undo an unlink or a rename that has followed the first attempt. */
    private CompletableFuture<Account> changeOnce(final Caller call, final AccountChange change)
    {
        return change(call, (sql, account) ->
        {
            if (account.lastCall() != Digests.of(call))
            {
                change.apply(sql, account);
                sql.update("UPDATE accounts SET last_call = ? WHERE id = ?", Digests.of(call), account.id());
            }
        });
    }

    private CompletableFuture<Account> change(final Caller call, final AccountChange change)
    {
        return changes.apply(
            call.accountId(), AccountChanges.BY_PLAYER, (sql, account) -> change.apply(sql, authorize(call, account)));
    }

    private CompletableFuture<AccountRow> read(final Caller call)
    {
        return database.read((sql) -> authorize(call, AccountTables.get(sql, call.accountId())));
    }

    /** The connection stays open until the master has applied a revocation, which takes long if no master leads. */
    private AccountRow authorize(final Caller call, final AccountRow account)
    {
        AccountRefusal.require(
            call.keyEpoch() >= account.requireActive(clock.time()).keyEpoch(), RefusalCode.ACCOUNT_LOGGED_OUT);
        return account;
    }

    /** The master has applied a new name. */
    void onRenamed(final long commandId)
    {
        changes.renames().onRenamed(commandId);
    }
}
