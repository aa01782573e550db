package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static io.muster.world.account.AccountNumber.JWT_DIGEST;
import static io.muster.world.account.AccountNumber.JWT_EXPIRES_MS;
import static io.muster.world.account.AccountNumber.JWT_ISSUED_MS;
import static io.muster.world.account.AccountNumber.JWT_SEEN_MS;
import static io.muster.world.account.AccountNumber.REVOKED_MS;

/**
 * A verified credential without a password. A copy of a JWT or of a ticket is valid too, so they are judged by age.
 *
 * @param digest      of a JWT or a ticket.
 * @param issuedMs    the second in which a JWT was issued; 0 if it does not say.
 * @param notBeforeMs the time before which no node has accepted a JWT; 0 if it does not say.
 */
record Proof(CredentialKey key, long digest, long issuedMs, long notBeforeMs, long expiresMs)
{
    /** An older JWT or ticket logs in, but changes no credential. */
    static final long RECENT_MS = TimeUnit.MINUTES.toMillis(5);

    private static final long LAST_MS_OF_SECOND = 999;

    static Proof of(final CredentialKey key)
    {
        return new Proof(key, 0, 0, 0, 0);
    }

    static Proof ofTicket(final CredentialKey key, final byte[] hexadecimal)
    {
        final String text = new String(hexadecimal, StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT);
        return new Proof(key, Digests.of(text), 0, 0, 0);
    }

    /**
     * Refuses a JWT or a ticket from before the last revocation of a locked account, with TOKEN_EXPIRED.
     *
     * @return true if the proof is too old for a change of the account.
     */
    boolean isStaleFor(final AccountRows rows, final AccountRow account, final long nowMs)
    {
        if (key.kind() == CredentialKind.DEVICE)
        {
            return false;
        }
        // A ban is a revocation too, but the player must learn the reason.
        account.requireActive(nowMs);

        final Map<AccountNumber, Long> numbers = rows.numbers(account.id());
        final boolean isJwt = key.kind() == CredentialKind.JWT;
        final long timeMs =
            isJwt ? timeOf(numbers, nowMs) : SeenTickets.firstUseMs(rows, account.id(), numbers, digest, nowMs);
        AccountRefusal.require(timeMs > REVOKED_MS.in(numbers), RefusalCode.TOKEN_EXPIRED);
        if (isJwt && digest != JWT_DIGEST.in(numbers) && expiresMs >= JWT_EXPIRES_MS.in(numbers))
        {
            rows.setNumbers(account.id(),
                Map.of(JWT_DIGEST, digest, JWT_SEEN_MS, nowMs, JWT_ISSUED_MS, issuedMs, JWT_EXPIRES_MS, expiresMs));
        }
        return nowMs - timeMs > RECENT_MS;
    }

    /**
     * Returns the time at which the JWT was issued. A new one may be from the very second of a revocation. Without
     * {@code iat}, a JWT is as much older than the newest known one as it expires earlier, unless it was not
     * valid yet at that time. Nothing else tells a new JWT with a short life from a stolen one with a long life.
     */
    private long timeOf(final Map<AccountNumber, Long> numbers, final long nowMs)
    {
        final long seenMs = JWT_SEEN_MS.in(numbers);
        final long earlierByMs = JWT_EXPIRES_MS.in(numbers) - expiresMs;
        final long estimatedMs = earlierByMs > 0 ? Math.max(seenMs - earlierByMs, notBeforeMs) : nowMs + 1;
        final long claimedMs = issuedMs == 0 ? estimatedMs : issuedMs + (earlierByMs > 0 ? 0 : LAST_MS_OF_SECOND);

        // The issuer's clock may be ahead.
        final boolean isBeforeSeen = issuedMs != 0 && issuedMs < JWT_ISSUED_MS.in(numbers);
        return digest == JWT_DIGEST.in(numbers) || isBeforeSeen ? Math.min(claimedMs, seenMs) : claimedMs;
    }
}
