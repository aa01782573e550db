package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResetStep;
import io.muster.world.link.Caller;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
                    .thenCompose((hash) -> changes.apply(id, AccountChanges.BY_PLAYER, (rows, account) ->
                        replace(rows, checked(rows, key, request.call(), code), digest, hash)))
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
        final AccountRows.LinkedAccount linked = rows.find(key);
        if (linked == null || linked.account().lastCall() != digestOf(call, code))
        {
            codes.requireReset(rows, linked, call, code);
        }
        linked.account().requireActive(changes.clock().time());
        return linked;
    }

    private void replace(
        final AccountRows rows, final AccountRows.LinkedAccount linked, final long digest, final String hash)
    {
        final AccountRow account = linked.account();
        if (account.lastCall() != digest)
        {
            final long nowMs = changes.clock().time();
            rows.set(account.id(), "password", hash, "last_call", digest);
            Recovery.byMail(rows, account.id(), linked.credentialId());
            rows.forgetGuesses(account.id());
            rows.verify(account.id(), linked.credentialId(), nowMs);
            Revocations.record(rows, account, RefusalCode.ACCOUNT_LOGGED_OUT, nowMs);
        }
    }

    private static long digestOf(final Caller call, final String code)
    {
        return Digests.of(Digests.of(call), Digests.of(code));
    }
}
