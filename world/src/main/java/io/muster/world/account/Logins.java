package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResetStep;
import io.muster.codecs.world.NameKey;
import io.muster.node.playername.CheckedName;
import io.muster.world.link.CheckedText;
import org.agrona.concurrent.EpochClock;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Checks the credential of a login, creates the account if that is wanted, and issues a token. */
final class Logins
{
    private static final String NAME_PREFIX = "Player-";
    /** Without vowels no word appears by chance. */
    private static final String NAME_CHARACTERS = "bcdfghjkmnpqrstvwxz23456789";
    private static final int NAME_SUFFIX_LENGTH = 8;

    /** Ends an attempt that would create an account with a name that the services have not checked. */
    private static final AccountRefusal UNCHECKED = new AccountRefusal(RefusalCode.AUTH_BUSY);

    private final AccountChanges changes;
    private final AccountDatabase database;
    private final Passwords passwords;
    private final IdentityProviders providers;
    private final PasswordResets resets;
    private final Tokens tokens;
    private final NetworkLimit creations;
    private final EpochClock clock;
    private final Supplier<AccountHooks> hooks;

    Logins(
        final AccountSettings settings,
        final PasswordResets resets,
        final IdentityProviders providers,
        final EpochClock clock,
        final Supplier<AccountHooks> hooks)
    {
        this.hooks = hooks;
        this.resets = resets;
        changes = resets.changes();
        database = changes.database();
        passwords = resets.passwords();
        this.providers = providers;
        this.clock = clock;
        tokens = new Tokens(database, settings.tokenLifetimeMs, clock);
        creations = new NetworkLimit(settings.networkAccountsMax, RefusalCode.ACCOUNTS_TOO_MANY, clock);
    }

    /** Only a new account waits for the check of its name, so the others log in while no game node runs. */
    CompletableFuture<AcceptedLogin> logIn(final LoginRequest request)
    {
        return attempt(request, request.name().isEmpty() || !hooks.get().checksNames()).exceptionallyCompose((error) ->
            AccountRefusal.of(error) != UNCHECKED ? CompletableFuture.failedFuture(error) : hooks.get()
            .checkName(0, request.name())
            .thenCompose((checked) -> attempt(request.with(AccountRefusal.nameOf(checked)), true)))
            .thenCompose((login) -> hooks.get().onAuthenticated(login.account().id()).thenApply((ignored) -> login));
    }

    private static void requireChecked(final boolean isNameChecked)
    {
        if (!isNameChecked)
        {
            throw UNCHECKED;
        }
    }

    private CompletableFuture<AcceptedLogin> attempt(final LoginRequest request, final boolean isNameChecked)
    {
        return AccountRefusal.restartIfOvertaken(() ->
        {
            AccountRefusal.require(!database.isAway(), RefusalCode.ACCOUNTS_AWAY);
            return switch (request.kind())
            {
                case TOKEN -> tokens.logIn(request.secret());
                case EMAIL -> request.reset() == ResetStep.ASK || request.reset() == ResetStep.FINISH ?
                    logInByReset(request) : logInByPassword(request, isNameChecked);
                case NAME -> logInByPassword(request, isNameChecked);
                default -> providers.verify(request.call(), request.kind(), request.secret())
                    .thenCompose((proof) -> logInByProof(request, proof, isNameChecked));
            };
        }).thenApply((login) ->
        {
            if (login.account().logins() == 0)
            {
                changes.events().onCreated(login.account(), request.kind());
            }
            return login;
        });
    }

    /**
     * Returns the name that the services give a visitor, which is empty if its own name stays. The code is NAME_TAKEN
     * if an account has the resulting name.
     */
    CompletableFuture<CheckedText> checkVisitor(final NameKey key, final String given)
    {
        return hooks.get().checkName(0, given).thenApply(AccountRefusal::nameOf).thenCompose((text) ->
        {
            final CheckedName other = text.equals(given) ? null : LoginRequest.cleaned(text);
            final NameKey used = other == null ? key : new NameKey(other.keyHigh(), other.keyLow());
            return database.read((rows) -> new CheckedText(
                rows.find(used) != null ? RefusalCode.NAME_TAKEN : RefusalCode.NONE,
                other == null ? "" : other.text()));
        });
    }

    private CompletableFuture<AcceptedLogin> logInByProof(
        final LoginRequest request, final Proof proof, final boolean isNameChecked)
    {
        return database.write((rows) ->
        {
            final AccountRows.LinkedAccount found = rows.find(proof.key());
            if (found == null)
            {
                AccountRefusal.require(request.mayCreate(), RefusalCode.ACCOUNT_UNKNOWN);
                if (FormerCredentials.refuse(rows, proof.key(), clock.time()))
                {
                    return Optional.<AcceptedLogin>empty();
                }
                requireChecked(isNameChecked);
            }
            final AcceptedLogin login = found == null ? create(rows, request, proof.key(), "") :
                tokens.issue(rows, lockAgain(rows, found, proof.key()), request.call());
            return Optional.of(proof.isStaleFor(rows, login.account(), clock.time()) ? login.asStale() : login);
        }).thenApply((login) -> login.orElseThrow(() -> new AccountRefusal(
            RefusalCode.TOKEN_EXPIRED, 0, "a new password has unlinked this device; log in with the password")));
    }

    private CompletableFuture<AcceptedLogin> logInByReset(final LoginRequest request)
    {
        return resets.take(request).thenCompose((found) -> database.write((rows) ->
            tokens.issue(rows, lockAgain(rows, found, CredentialKey.ofEmail(request.subject())), request.call())));
    }

    private CompletableFuture<AcceptedLogin> logInByPassword(final LoginRequest request, final boolean isNameChecked)
    {
        final CredentialKey email =
            request.kind() == CredentialKind.EMAIL ? CredentialKey.ofEmail(request.subject()) : null;
        AccountRefusal.require(email != null || !request.name().isEmpty(), RefusalCode.NAME_EMPTY);
        return database.read((rows) -> find(rows, request, email)).thenCompose((found) ->
        {
            if (found != null)
            {
                return verify(request, found, email == null ? CredentialKey.ofName(found.account().id()) : email);
            }
            if (!request.mayCreate())
            {
                return passwords.refuseUnknown(request.call(), request.name() + request.subject(), request.secret());
            }
            PasswordRules.check(request.secret());
            AccountRefusal.require(!request.isFull(), RefusalCode.ACCOUNT_UNKNOWN);
            requireChecked(isNameChecked);
            // The limit also protects the pool, so it is taken before the hash.
            takeCreation(request);
            return passwords.hashNew(request.call(), request.secret())
                .thenCompose((hash) -> database.write((rows) -> create(rows, request, email, hash)));
        });
    }

    private CompletableFuture<AcceptedLogin> verify(
        final LoginRequest request, final AccountRows.LinkedAccount found, final CredentialKey key)
    {
        return passwords.verify(request.call(), found.account(), request.secret())
            .thenCompose((ignored) -> passwords.upgrade(found.account(), request.secret()))
            .thenCompose((hash) -> database.write((rows) ->
            {
                final AccountRows.LinkedAccount locked = lockAgain(rows, found, key);
                if (!locked.account().requirePasswordOf(found.account()).password().equals(hash))
                {
                    rows.setPassword(locked.account().id(), hash);
                }
                return tokens.issue(rows, locked, request.call());
            }));
    }

    /** Returns the account of a credential, or null. @param key null for the kind NAME. */
    private static AccountRows.LinkedAccount find(
        final AccountRows rows, final LoginRequest request, final CredentialKey key)
    {
        if (key != null)
        {
            return rows.find(key);
        }
        final AccountRow named = rows.find(request.nameKey());
        return named == null ? null : rows.find(CredentialKey.ofName(named.id()));
    }

    /** The credential may have been unlinked while the transaction waited for the lock. */
    private static AccountRows.LinkedAccount lockAgain(
        final AccountRows rows, final AccountRows.LinkedAccount found, final CredentialKey key)
    {
        final long accountId = rows.lock(found.account().id()).id();
        final AccountRows.LinkedAccount locked = rows.find(key);
        if (locked == null || locked.account().id() != accountId)
        {
            throw AccountRefusal.overtaken();
        }
        return locked;
    }

    /** Creates an account with its first credential. @param key null for the kind NAME. */
    private AcceptedLogin create(
        final AccountRows rows, final LoginRequest request, final CredentialKey key, final String hash)
    {
        final boolean isGenerated = request.name().isEmpty();
        final String name = isGenerated ? NAME_PREFIX + randomWord(NAME_SUFFIX_LENGTH) : request.name();
        final NameKey nameKey = isGenerated ? NameKey.ofFolded(NameKey.fold(name)) : request.nameKey();
        // In this order, a name that a repeat of this login has just taken is seen together with its credential.
        final boolean isTaken = rows.find(nameKey) != null;
        if (isTaken && isGenerated || find(rows, request, key) != null)
        {
            throw AccountRefusal.overtaken();
        }
        AccountRefusal.require(!isTaken, RefusalCode.NAME_TAKEN);
        takeCreation(request);

        final long nowMs = clock.time();
        final long id = rows.create(name, nameKey, hash, Digests.of(request.call()), nowMs);
        final long credentialId = rows.link(id, key == null ? CredentialKey.ofName(id) : key, nowMs);
        final AccountRow account = rows.get(id);
        changes.events().recordCreation(rows, account, request.kind());
        return tokens.issue(rows, new AccountRows.LinkedAccount(account, credentialId), request.call());
    }

    private void takeCreation(final LoginRequest request)
    {
        if (!NetworkLimit.isLoopback(request.call()))
        {
            creations.take(request.call(),
                Digests.of(Digests.of(request.name()), Digests.of(request.subject()), Digests.of(request.secret())));
        }
    }

    static String randomWord(final int length)
    {
        final StringBuilder word = new StringBuilder();
        AccountRows.RANDOM.ints(length, 0, NAME_CHARACTERS.length())
            .forEach((index) -> word.append(NAME_CHARACTERS.charAt(index)));
        return word.toString();
    }
}
