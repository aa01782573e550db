package io.muster.world.account;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;
import io.muster.world.store.Store;
import org.agrona.concurrent.EpochClock;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The operations of operators on accounts. Any thread may call them, and none blocks. Each may be repeated. A future
 * fails with an {@link AccountRefusal}: ACCOUNT_UNKNOWN, OWNER_DELETED, ACCOUNTS_AWAY or AUTH_BUSY.
 */
public final class AccountOperations
{
    /** Bytes of the reason of a ban, in UTF-8. */
    public static final int REASON_BYTES_MAX = 160;

    private static final int FOUND_MAX = 32;

    private final AccountChanges changes;
    private final AccountDatabase database;
    private final Passwords passwords;
    private final Revocations revocations;
    private final Deletions deletions;
    private final Store store;
    private final EpochClock clock;

    AccountOperations(
        final AccountChanges changes,
        final Passwords passwords,
        final Revocations revocations,
        final Deletions deletions,
        final Store store,
        final EpochClock clock)
    {
        this.changes = changes;
        database = changes.database();
        this.passwords = passwords;
        this.revocations = revocations;
        this.deletions = deletions;
        this.store = store;
        this.clock = clock;
    }

    /** Returns the accounts whose id, name, e-mail address, Steam id or subject of a JWT is the text. */
    public CompletableFuture<List<Account>> find(final String text)
    {
        if (text.length() > CredentialKey.SUBJECT_BYTES_MAX || text.indexOf('\0') >= 0)
        {
            return CompletableFuture.completedFuture(List.of());
        }
        final NameKey name = NameKey.ofFolded(NameKey.fold(Normalizer.normalize(text.strip(), Normalizer.Form.NFKC)));
        return database.read((rows) -> Stream.of(
            Stream.of(rows.find(text.matches("\\d{1,18}") ? Long.parseLong(text) : 0), rows.find(name))
                .filter(Objects::nonNull).map(AccountRow::id),
            Stream.of(new CredentialKey(CredentialKind.EMAIL, "", CredentialKey.normalizeEmail(text)),
                new CredentialKey(CredentialKind.STEAM, "", text))
                .map(rows::find).filter(Objects::nonNull).map((linked) -> linked.account().id()),
            rows.withJwtSubject(text, FOUND_MAX).stream())
            .flatMap((ids) -> ids).distinct().sorted().limit(FOUND_MAX).map((id) -> rows.describe(id, clock.time()))
            .toList());
    }

    /** Returns the accounts that follow an account, or the first ones for 0: in SQL the newest first. */
    public CompletableFuture<List<Account>> list(final long afterId, final int accountsMax)
    {
        return database.read((rows) ->
            rows.after(afterId, accountsMax).stream().map((it) -> rows.describe(it.id(), clock.time())).toList());
    }

    /** Returns only the ids of the accounts of {@link #list}. */
    public CompletableFuture<List<Long>> ids(final long afterId, final int accountsMax)
    {
        return database.read((rows) -> rows.after(afterId, accountsMax).stream().map(AccountRow::id).toList());
    }

    /** Returns an account, also a deleted one. */
    public CompletableFuture<Account> describe(final long id)
    {
        return database.read((rows) -> rows.describe(id, clock.time()));
    }

    /**
     * Bans an account and logs it out, or replaces the reason and the end of its ban.
     *
     * @param reason  which the player receives.
     * @param untilMs the epoch time at which the ban ends; 0 for no end.
     * @throws IllegalArgumentException if the reason is too long or has control characters, or if the end has passed.
     */
    public CompletableFuture<Account> ban(final long id, final String reason, final long untilMs)
    {
        if (reason.getBytes(StandardCharsets.UTF_8).length > REASON_BYTES_MAX ||
            reason.chars().anyMatch(Character::isISOControl))
        {
            throw new IllegalArgumentException(
                "the reason of a ban has at most " + REASON_BYTES_MAX + " bytes, and no control characters");
        }
        if (untilMs != 0 && untilMs <= clock.time())
        {
            throw new IllegalArgumentException("the end of a ban must be in the future");
        }
        return revoke(id, RefusalCode.ACCOUNT_BANNED, (rows) ->
            setBan(rows, id, reason, untilMs == 0 ? AccountRow.FOREVER : untilMs));
    }

    /** Lifts a ban, which the master learns from a revocation. Frees the held credentials of a deleted account. */
    public CompletableFuture<Account> unban(final long id)
    {
        return changes.applyToAny(id, AccountChanges.BY_OPERATOR, (rows, account) ->
        {
            if (!rows.release(id) && account.requirePresent().isBanned(clock.time()))
            {
                Revocations.record(rows, account, RefusalCode.ACCOUNT_LOGGED_OUT, clock.time());
            }
            setBan(rows, id, "", 0);
        }).whenComplete((account, error) ->
        {
            if (error == null && (account.state() == AccountState.DELETING || account.state() == AccountState.DELETED))
            {
                changes.database().erasures.add(AccountErasure.ofHold(clock.time(), id, 0));
            }
            revocations.send(id);
        });
    }

    private static void setBan(final AccountRows rows, final long id, final String reason, final long untilMs)
    {
        rows.set(id, "ban_reason", reason, "ban_until_ms", untilMs);
    }

    /** Makes all tokens of an account invalid, and closes its connection. */
    public CompletableFuture<Account> logOut(final long id)
    {
        return revoke(id, RefusalCode.ACCOUNT_LOGGED_OUT, (rows) -> {});
    }

    /** Gives an account another name. The future may also fail with NAME_TAKEN, or another code about names. */
    public CompletableFuture<Account> rename(final long id, final String name)
    {
        return AccountRefusal.restartIfOvertaken(() -> changes.apply(
            id, AccountChanges.BY_OPERATOR, (rows, account) -> changes.renames().rename(rows, account, name)));
    }

    /**
     * Removes a credential and logs the account out, since its connection may be that of a thief. The future may also
     * fail with CREDENTIAL_UNKNOWN or CREDENTIAL_LAST.
     */
    public CompletableFuture<Account> unlink(final long id, final long credentialId)
    {
        return revoke(id, RefusalCode.ACCOUNT_LOGGED_OUT,
            (rows) -> AccountRefusal.require(rows.unlink(id, credentialId), RefusalCode.CREDENTIAL_UNKNOWN));
    }

    /** Recovers an account: afterwards only the new password logs in. */
    public CompletableFuture<Account> setPassword(final long id, final String password)
    {
        return setPassword(id, password, false);
    }

    /**
     * Replaces the password and logs the account out. The account gets the credential NAME, because a guest has no
     * address, and a thief may have replaced the address. The future may also fail with PASSWORD_WEAK.
     *
     * @param keepsCredentials false to remove all other credentials. True adds NAME only to an account without a
     *                         password.
     */
    public CompletableFuture<Account> setPassword(final long id, final String password, final boolean keepsCredentials)
    {
        return CompletableFuture.completedFuture(password.getBytes(StandardCharsets.UTF_8))
            .thenCompose(passwords::hashNew)
            .thenCompose((hash) -> revoke(id, RefusalCode.ACCOUNT_LOGGED_OUT, (rows) ->
            {
                if (keepsCredentials ? !rows.get(id).hasPassword() :
                    rows.find(CredentialKey.ofName(id)) == null)
                {
                    rows.link(id, CredentialKey.ofName(id), clock.time());
                }
                if (!keepsCredentials)
                {
                    Recovery.byOperator(rows, id);
                }
                Deletions.reopen(rows, id);
                rows.setPassword(id, hash);
                rows.forgetGuesses(id);
            }));
    }

    private CompletableFuture<Account> revoke(final long id, final RefusalCode code, final Consumer<AccountRows> change)
    {
        return changes.apply(id, AccountChanges.BY_OPERATOR, (rows, account) ->
        {
            Revocations.record(rows, account, code, clock.time());
            change.accept(rows);
        }).whenComplete((account, error) -> revocations.send(id));
    }

    /** Returns the account with its balances, documents and ledger. The future may also fail with STORE_AWAY. */
    public CompletableFuture<ObjectNode> export(final long id)
    {
        return describe(id)
            .thenCompose((account) ->
                AccountExport.of(account, store, new StoredProfiles(database, clock), clock.time()))
            .thenCompose((json) -> database.read((rows) -> AccountExport.addLogins(rows, id, json)));
    }

    /** Deletes an account. Its state is DELETING if the store is away; the world nodes then finish by themselves. */
    public CompletableFuture<Account> delete(final long id)
    {
        return changes.applyToAny(id, AccountChanges.BY_OPERATOR, (rows, account) ->
        {
            if (!account.isDeleted())
            {
                Deletions.begin(rows, account, clock.time());
            }
        }).thenCompose((ignored) ->
        {
            revocations.send(id);
            return deletions.finish(id);
        }).thenCompose((ignored) -> describe(id));
    }
}
