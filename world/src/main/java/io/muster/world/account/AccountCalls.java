package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.world.account.AccountChanges.AccountChange;
import io.muster.world.link.Caller;
import org.agrona.concurrent.EpochClock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** The calls with which a player reads and changes its own account. Each returns the account after the call. */
final class AccountCalls
{
    /** Credentials of one account. A further one is refused with CREDENTIALS_TOO_MANY. */
    static final int CREDENTIALS_MAX = 12;
    private static final AccountChange NO_CHANGE = (rows, account) -> {};

    private final AccountChanges changes;
    private final AccountDatabase database;
    private final Passwords passwords;
    private final IdentityProviders providers;
    private final MailedCodes codes;
    private final EpochClock clock;
    private final Supplier<AccountHooks> hooks;

    AccountCalls(
        final AccountChanges changes,
        final Passwords passwords,
        final IdentityProviders providers,
        final MailedCodes codes,
        final EpochClock clock,
        final Supplier<AccountHooks> hooks)
    {
        this.hooks = hooks;
        this.changes = changes;
        database = changes.database();
        this.passwords = passwords;
        this.providers = providers;
        this.codes = codes;
        this.clock = clock;
    }

    CompletableFuture<Account> describe(final Caller call)
    {
        return database.read((rows) ->
            rows.describe(authorize(call, rows.get(call.accountId())).id(), clock.time()));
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
            default -> providers.verify(call, kind, secret).thenCompose((proof) -> requireLinked(account, proof.key())
                .thenCompose((linked) -> database.change((rows) -> AccountRefusal.require(
                !proof.isStaleFor(rows, rows.lock(linked.id()), clock.time()), RefusalCode.TOKEN_EXPIRED))));
        })).thenCompose((ignored) -> describe(call));
    }

    private CompletableFuture<AccountRow> requireLinked(final AccountRow account, final CredentialKey key)
    {
        return database.read((rows) ->
        {
            final AccountRows.LinkedAccount found = rows.find(key);
            AccountRefusal.require(found != null && found.account().id() == account.id(), RefusalCode.CREDENTIAL_WRONG);
            return found.account();
        });
    }

    CompletableFuture<Account> sendVerification(final Caller call)
    {
        return AccountRefusal.restartIfOvertaken(() -> codes.sendVerification(call, (row) -> authorize(call, row)))
            .thenCompose((ignored) -> describe(call));
    }

    CompletableFuture<Account> verifyEmail(final Caller call, final String code)
    {
        return change(call, (rows, account) -> codes.verify(rows, account, call, code));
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
        return (rows, locked) -> changes.renames().rename(rows, locked,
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
                .thenCompose((proof) -> changeOnce(call, (rows, locked) -> addCredential(rows, locked, proof)));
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
            return hashed.thenCompose((hash) -> changeOnce(call, (rows, locked) ->
            {
                addCredential(rows, locked.requirePasswordOf(account), key);
                rows.setPassword(locked.id(), hash);
                renaming.apply(rows, locked);
            }));
        });
    }

    /** A JWT or a ticket is remembered at its first use, so that a later revocation knows it. */
    private void addCredential(final AccountRows rows, final AccountRow account, final Proof proof)
    {
        proof.isStaleFor(rows, account, clock.time());
        addCredential(rows, account, proof.key());
    }

    private void addCredential(final AccountRows rows, final AccountRow account, final CredentialKey key)
    {
        final AccountRows.LinkedAccount found = rows.find(key);
        if (found != null)
        {
            AccountRefusal.require(found.account().id() == account.id(), RefusalCode.CREDENTIAL_TAKEN);
            return;
        }
        final List<Credential> credentials = rows.credentials(account.id());
        AccountRefusal.require(key.kind() != CredentialKind.EMAIL ||
            credentials.stream().noneMatch((it) -> it.kind() == CredentialKind.EMAIL), RefusalCode.CREDENTIAL_PRESENT);
        AccountRefusal.require(credentials.size() < CREDENTIALS_MAX, RefusalCode.CREDENTIALS_TOO_MANY);
        rows.link(account.id(), key, clock.time());
        FormerCredentials.forget(rows, account.id(), (it) -> !it.isAddress() && it.isOf(key));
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

        return change(call, (rows, account) ->
        {
            Recovery.beforeUnlink(rows, account.id(), credentialId, clock.time());
            rows.unlink(account.id(), credentialId);
        });
    }

    CompletableFuture<Account> changePassword(final Caller call, final byte[] oldPassword, final byte[] newPassword)
    {
        return once(call, () -> read(call).thenCompose((account) ->
        {
            AccountRefusal.require(account.hasPassword(), RefusalCode.PASSWORD_NONE);
            PasswordRules.check(newPassword);
            return passwords.verify(call, account, oldPassword)
                .thenCompose((ignored) -> passwords.hashNew(call, newPassword))
                .thenCompose((hash) -> changeOnce(call, (rows, locked) ->
                {
                    rows.setPassword(locked.requirePasswordOf(account).id(), hash);
                    rows.forgetGuesses(locked.id());
                    Recovery.byOldPassword(rows, locked, call);
                    Revocations.record(rows, locked, RefusalCode.ACCOUNT_LOGGED_OUT, clock.time());
                }));
        }));
    }

    CompletableFuture<Account> endToken(final Caller call, final byte[] token)
    {
        final byte[] hash = Digests.sha256(token);
        final AtomicBoolean wasValid = new AtomicBoolean();

        return change(call, (rows, account) ->
        {
            final AccountRows.TokenRow row = rows.token(account.id(), hash);
            wasValid.set(row != null && row.expiresMs() > clock.time());
            rows.endToken(account.id(), hash);
        }).whenComplete((account, error) ->
        {
            if (error == null && wasValid.get())
            {
                database.erasures.addLogout(clock.time(), account.id(), hash);
            }
        });
    }

    CompletableFuture<Account> logOutEverywhere(final Caller call)
    {
        return once(call, () -> changeOnce(call,
            (rows, locked) -> Revocations.record(rows, locked, RefusalCode.ACCOUNT_LOGGED_OUT, clock.time())));
    }

    CompletableFuture<Account> delete(final Caller call)
    {
        final long nowMs = clock.time();

        return once(call, () -> changeOnce(call, (rows, account) ->
        {
            HeldCredentials.hold(rows, account.id(), call.mutedUntilMs(), clock.time());
            Deletions.byPlayer(rows, account, clock.time());
        }).whenComplete((account, error) ->
        {
            if (error == null && call.mutedUntilMs() > nowMs)
            {
                database.erasures.add(AccountErasure.ofHold(nowMs, account.id(), call.mutedUntilMs()));
            }
        }));
    }

    /** A call that has logged out its own connection would refuse its repeat. The repeat gets the reply instead. */
    private CompletableFuture<Account> once(final Caller call, final Supplier<CompletableFuture<Account>> steps)
    {
        return AccountRefusal.restartIfOvertaken(steps).exceptionallyCompose((error) -> database.read((rows) ->
        {
            if (rows.get(call.accountId()).lastCall() != Digests.of(call))
            {
                return CompletableFuture.<Account>failedFuture(error);
            }
            return CompletableFuture.completedFuture(rows.describe(call.accountId(), clock.time()));
        }).thenCompose(Function.identity()));
    }

    /** A repeat on a slow node must not undo an unlink or a rename that has followed the first attempt. */
    private CompletableFuture<Account> changeOnce(final Caller call, final AccountChange change)
    {
        return change(call, (rows, account) ->
        {
            if (account.lastCall() != Digests.of(call))
            {
                change.apply(rows, account);
                rows.set(account.id(), "last_call", Digests.of(call));
            }
        });
    }

    private CompletableFuture<Account> change(final Caller call, final AccountChange change)
    {
        return changes.apply(call.accountId(), AccountChanges.BY_PLAYER,
            (rows, account) -> change.apply(rows, authorize(call, account)));
    }

    private CompletableFuture<AccountRow> read(final Caller call)
    {
        return database.read((rows) -> authorize(call, rows.get(call.accountId())));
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
