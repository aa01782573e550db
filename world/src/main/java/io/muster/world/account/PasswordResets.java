package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResetStep;
import io.muster.world.link.Caller;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The two logins by which a player replaces a forgotten password. */
record PasswordResets(MailedCodes codes, AccountChanges changes, Passwords passwords, Revocations revocations)
{
    /** Returns the account after the step FINISH. The step ASK always ends with a refusal. */
    CompletableFuture<AccountRows.LinkedAccount> take(final LoginRequest request)
    {
        if (request.reset() == ResetStep.ASK)
        {
            codes.sendReset(request.call(), request.subject());
            throw new AccountRefusal(RefusalCode.MAIL_SENT);
        }
        codes.requireOn();
        final CredentialKey key = CredentialKey.ofEmail(request.subject());
        final byte[] secret = request.secret();
        final int end = IntStream.range(0, secret.length).filter((i) -> secret[i] == '\n').findFirst()
            .orElseThrow(() -> new AccountRefusal(RefusalCode.CREDENTIAL_MALFORMED));
        final String code = new String(secret, 0, end, StandardCharsets.UTF_8);
        final byte[] password = Arrays.copyOfRange(secret, end + 1, secret.length);
        final long digest = digestOf(request.call(), code);
        PasswordRules.check(password);

        // Only a right code costs a hash.
        return changes.database().read((rows) -> checked(rows, key, request.call(), code))
            .thenCompose((linked) ->
            {
                final long id = linked.account().id();
                return passwords.hashNew(request.call(), password)
                    .thenCompose((hash) -> free(linked, key).thenApply((ignored) -> hash))
                    .thenCompose((hash) -> changes.apply(id, AccountChanges.BY_PLAYER, (rows, account) ->
                        replace(rows, checked(rows, key, request.call(), code), key, digest, hash)))
                    .thenApply((account) ->
                    {
                        revocations.send(id);
                        return linked;
                    });
            });
    }

    /** The repeat of a call finds its code used, and passes. */
    private AccountRows.LinkedAccount checked(
        final AccountRows rows, final CredentialKey key, final Caller call, final String code)
    {
        final AccountRows.LinkedAccount linked = FormerCredentials.resetBy(rows, key, changes.clock().time());
        if (linked == null || linked.account().lastCall() != digestOf(call, code))
        {
            codes.requireReset(rows, linked, call, code);
        }
        linked.account().requireActive(changes.clock().time());
        return linked;
    }

    /**
     * Takes a former address from another account that has linked it without a proof, as a thief could in order to
     * block the recovery. That account may be the player's own, so it keeps a way in.
     */
    private CompletableFuture<?> free(final AccountRows.LinkedAccount linked, final CredentialKey key)
    {
        return changes.database().read((rows) -> linked.isFormer() ? rows.find(key) : null).thenCompose((holder) ->
            holder == null || holder.account().id() == linked.account().id() ? CompletableFuture.completedFuture(null) :
            changes.applyToAny(holder.account().id(), AccountChanges.BY_PLAYER, (rows, account) ->
            {
                final List<Long> ids = rows.credentials(account.id()).stream().map(Credential::id).toList();
                if (ids.equals(List.of(holder.credentialId())))
                {
                    rows.link(account.id(), CredentialKey.ofName(account.id()), changes.clock().time());
                }
                if (ids.contains(holder.credentialId()))
                {
                    rows.unlink(account.id(), holder.credentialId());
                }
            }));
    }

    private void replace(
        final AccountRows rows,
        final AccountRows.LinkedAccount linked,
        final CredentialKey key,
        final long digest,
        final String hash)
    {
        final AccountRow account = linked.account();
        if (account.lastCall() != digest)
        {
            final long nowMs = changes.clock().time();
            rows.set(account.id(), "password", hash, "last_call", digest);
            Recovery.byMail(rows, account.id(), key, nowMs);
            Deletions.reopen(rows, account.id());
            rows.forgetGuesses(account.id());
            Revocations.record(rows, account, RefusalCode.ACCOUNT_LOGGED_OUT, nowMs);
        }
    }

    private static long digestOf(final Caller call, final String code)
    {
        return Digests.of(Digests.of(call), Digests.of(code));
    }
}
