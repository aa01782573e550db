package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import io.muster.world.mail.MailText;
import io.muster.world.mail.Mailer;
import org.agrona.concurrent.EpochClock;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Verifies addresses and resets passwords by mailed codes. A code has 47 random bits, so wrong codes need no count of
 * their own, and a stranger cannot use up a player's attempts. The database has only the hash of a code.
 */
final class MailedCodes implements AutoCloseable
{
    /** Mails to one account in an hour. */
    static final int HOURLY_MAX = 5;

    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final int CODE_LENGTH = 10;
    private static final String VERIFY = "verify";
    private static final String RESET = "reset";

    private final AccountDatabase database;
    private final Mailer mailer;
    private final Map<String, MailText> texts;
    private final long lifetimeMs;
    private final NetworkLimit requests;
    private final NetworkLimit failures;
    private final EpochClock clock;

    private record Mail(String address, MailText text, long expiresMs)
    {
    }

    MailedCodes(
        final AccountSettings settings,
        final AccountDatabase database,
        final Mailer mailer,
        final NetworkLimit failures,
        final EpochClock clock)
    {
        this.database = database;
        this.mailer = mailer;
        this.failures = failures;
        this.clock = clock;
        texts = Map.of(VERIFY, settings.mail.verification(), RESET, settings.mail.reset());
        lifetimeMs = settings.mail.codeLifetimeMs;
        requests = new NetworkLimit(settings.networkMailsMax, RefusalCode.MAILS_TOO_MANY, clock);
    }

    /** Mails a code that verifies the address of an account, unless the address is verified. */
    CompletableFuture<Void> sendVerification(final Caller call, final UnaryOperator<AccountRow> authorize)
    {
        admit(call);
        return database.write((rows) ->
        {
            final AccountRow account = authorize.apply(rows.lock(call.accountId()));
            final Credential email = emailOf(rows, account);
            return rows.verifiedCredential(account.id()) == email.id() ? Optional.<Mail>empty() :
                issue(rows, new AccountRows.LinkedAccount(account, email.id()), email.subject(), call, VERIFY);
        }).thenAccept(this::send);
    }

    /**
     * Mails a code that resets a password, in the background. So neither the reply nor its time shows whether an
     * account has the address.
     */
    void sendReset(final Caller call, final String address)
    {
        final CredentialKey key = CredentialKey.ofEmail(address);
        admit(call);
        database.write((rows) ->
        {
            final AccountRows.LinkedAccount found = FormerCredentials.resetBy(rows, key, clock.time());
            if (found == null || Mailer.deliverable(key.subject()).isEmpty())
            {
                return Optional.<Mail>empty();
            }

            // The address may have moved while the transaction waited for the lock.
            final long id = rows.lock(found.account().id()).id();
            return Optional.ofNullable(FormerCredentials.resetBy(rows, key, clock.time()))
                .filter((locked) -> locked.account().id() == id)
                .flatMap((locked) -> issue(rows, locked, key.subject(), call, RESET));
        }).thenAccept(this::send);
    }

    private void admit(final Caller call)
    {
        requireOn();
        if (!NetworkLimit.isLoopback(call))
        {
            requests.take(call, 0);
        }
    }

    void requireOn()
    {
        AccountRefusal.require(mailer.isOn(), RefusalCode.MAIL_UNAVAILABLE);
    }

    /** Returns no mail for the repeat of a call. Mails to a thief do not count for the limit of a former address. */
    private Optional<Mail> issue(
        final AccountRows rows,
        final AccountRows.LinkedAccount linked,
        final String address,
        final Caller call,
        final String use)
    {
        final long nowMs = clock.time();
        final AccountRow account = linked.account();
        final List<AccountRows.CodeRow> codes = new ArrayList<>(rows.codes(account.id()));
        if (codes.stream().anyMatch((it) -> it.call() == Digests.of(call)))
        {
            return Optional.empty();
        }
        codes.removeIf((it) -> it.sentMs() <= nowMs - HOUR_MS && it.expiresMs() <= nowMs);
        final List<Long> recentMs = codes.stream()
            .filter((it) -> !linked.isFormer() || it.credentialId() == linked.credentialId())
            .map(AccountRows.CodeRow::sentMs).filter((sentMs) -> sentMs > nowMs - HOUR_MS).toList();
        if (recentMs.size() >= HOURLY_MAX || !mailer.admits())
        {
            throw new AccountRefusal(RefusalCode.MAILS_TOO_MANY,
                recentMs.size() >= HOURLY_MAX ? recentMs.get(0) + HOUR_MS : (nowMs / HOUR_MS + 1) * HOUR_MS, "");
        }
        final String code = Logins.randomWord(CODE_LENGTH).toUpperCase(Locale.ROOT);
        codes.add(new AccountRows.CodeRow(
            Digests.of(call), hashOf(use, code), linked.credentialId(), account.keyEpoch(), nowMs, nowMs + lifetimeMs));
        rows.setCodes(account.id(), codes);
        return Optional.of(new Mail(Mailer.deliverable(address).orElseThrow(), texts.get(use)
            .with(code.substring(0, CODE_LENGTH / 2) + "-" + code.substring(CODE_LENGTH / 2), lifetimeMs),
            nowMs + lifetimeMs));
    }

    private void send(final Optional<Mail> mail)
    {
        mail.ifPresent((it) -> mailer.send(it.address, it.text, it.expiresMs));
    }

    private static Credential emailOf(final AccountRows rows, final AccountRow account)
    {
        return rows.credentials(account.id()).stream()
            .filter((it) -> it.kind() == CredentialKind.EMAIL && Mailer.deliverable(it.subject()).isPresent())
            .findFirst().orElseThrow(() -> new AccountRefusal(RefusalCode.EMAIL_NONE));
    }

    /** Marks the address of a locked account as verified. A verified address needs no code, as for a repeat. */
    void verify(final AccountRows rows, final AccountRow account, final Caller call, final String code)
    {
        requireOn();
        final Credential email = emailOf(rows, account);
        final long credentialId = email.id();
        if (rows.verifiedCredential(account.id()) != credentialId)
        {
            requireValid(rows, new AccountRows.LinkedAccount(account, credentialId), call, VERIFY, code);
            rows.verify(account.id(), credentialId, clock.time());
            FormerCredentials.onProven(rows, account.id(), CredentialKey.ofEmail(email.subject()));
        }
    }

    /** Checks a code that resets a password. @param linked null for an unknown address, which is refused alike. */
    void requireReset(
        final AccountRows rows, final AccountRows.LinkedAccount linked, final Caller call, final String code)
    {
        requireValid(rows, linked, call, RESET, code);
    }

    /**
     * A new password and a logout everywhere raise the key epoch, and so end all codes, also the one just used. A thief
     * can do both, so the codes of a former address end only with that address.
     */
    private void requireValid(
        final AccountRows rows,
        final AccountRows.LinkedAccount linked,
        final Caller call,
        final String use,
        final String code)
    {
        failures.check(call);
        final byte[] hash = hashOf(use, code);
        // An unknown address costs the same read.
        if (rows.codes(linked == null ? 0 : linked.account().id()).stream().noneMatch((it) ->
            MessageDigest.isEqual(it.hash(), hash) && it.credentialId() == linked.credentialId() &&
            (linked.isFormer() || it.keyEpoch() == linked.account().keyEpoch()) && clock.time() < it.expiresMs()))
        {
            failures.count(call, Digests.of(hash));
            throw new AccountRefusal(RefusalCode.MAIL_CODE_WRONG);
        }
    }

    /** Players copy a code with spaces, and type it in any case and width. */
    private static byte[] hashOf(final String use, final String code)
    {
        final String letters = Normalizer.normalize(code, Normalizer.Form.NFKC).replaceAll("[^A-Za-z0-9]", "");
        return Digests.sha256((use + " " + letters.toUpperCase(Locale.ROOT)).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close()
    {
        mailer.close();
    }
}
