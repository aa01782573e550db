package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import org.agrona.concurrent.EpochClock;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The timed tokens with which a player logs in again without a password hash or an external service. A token is the
 * id of the database, the id of the account and 32 random bytes, in base64url. The database has only its SHA-256.
 */
final class Tokens
{
    /** Tokens of one account. A further login makes the oldest token invalid. */
    static final int TOKENS_MAX = 32;

    private static final int TOKEN_BYTES = 48;
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{64}");

    private final SecureRandom random = new SecureRandom();
    private final AccountDatabase database;
    private final long lifetimeMs;
    private final EpochClock clock;

    Tokens(final AccountDatabase database, final long lifetimeMs, final EpochClock clock)
    {
        this.database = database;
        this.lifetimeMs = lifetimeMs;
        this.clock = clock;
    }

    /** Issues a token for a locked account. */
    AcceptedLogin issue(final AccountRows rows, final AccountRows.LinkedAccount linked, final Caller call)
    {
        final long nowMs = clock.time();
        final AccountRow account = linked.account().requireActive(nowMs);
        final byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        ByteBuffer.wrap(bytes).putLong(database.id()).putLong(account.id());
        final byte[] token = Base64.getUrlEncoder().encode(bytes);
        final long number = account.logins() + 1;
        rows.set(account.id(), "logins", number, "last_login_ms", nowMs);
        rows.addToken(account.id(), new AccountRows.TokenRow(number, Digests.sha256(token), linked.credentialId(),
            account.keyEpoch(), originOf(account.id(), call), nowMs + lifetimeMs), number - TOKENS_MAX, nowMs);
        return AcceptedLogin.of(linked, call, token, nowMs + lifetimeMs, nowMs);
    }

    /** Logs in with a token. Nothing is written and the token stays the same, so the login may be repeated. */
    CompletableFuture<AcceptedLogin> logIn(final byte[] token)
    {
        AccountRefusal.require(
            FORM.matcher(new String(token, StandardCharsets.US_ASCII)).matches(), RefusalCode.CREDENTIAL_MALFORMED);
        final ByteBuffer ids = ByteBuffer.wrap(Base64.getUrlDecoder().decode(token));
        final long accountId = ids.getLong(Long.BYTES);
        return database.read((rows) ->
        {
            AccountRefusal.require(ids.getLong(0) == database.id(), RefusalCode.TOKEN_FOREIGN);
            final AccountRow account = rows.find(accountId);
            AccountRefusal.require(account == null || !account.isDeleted(), RefusalCode.OWNER_DELETED);
            final long nowMs = clock.time();
            final AccountRows.TokenRow row = rows.token(accountId, Digests.sha256(token));
            AccountRefusal.require(row != null || !Deletions.isClosed(rows, accountId), RefusalCode.OWNER_DELETED);
            AccountRefusal.require(row != null && row.expiresMs() > nowMs, RefusalCode.TOKEN_EXPIRED);
            // A ban also revokes the token, but the player must learn the reason.
            account.requireActive(nowMs);
            AccountRefusal.require(row.keyEpoch() == account.keyEpoch(), RefusalCode.TOKEN_EXPIRED);
            return new AcceptedLogin(account, row.credentialId(), token, row.expiresMs(), false, true);
        });
    }

    /** Returns the digest of the caller's network if a token of the account was issued to that network, or 0. */
    static long knownOrigin(final AccountRows rows, final long accountId, final Caller call)
    {
        final long origin = originOf(accountId, call);
        return rows.tokens(accountId).stream().anyMatch((token) -> token.origin() == origin) ? origin : 0;
    }

    /**
     * Returns the credential of the caller's login, or 0. A connection that has resumed its user does not name it. But
     * its login has got one of the tokens, most likely on the caller's network.
     */
    static long credentialOf(final AccountRows rows, final AccountRow account, final Caller call)
    {
        if (call.credentialId() != 0)
        {
            return call.credentialId();
        }

        final List<AccountRows.TokenRow> tokens =
            rows.tokens(account.id()).stream().filter((it) -> it.keyEpoch() == account.keyEpoch()).toList();
        final long origin = originOf(account.id(), call);
        final boolean isOriginKnown = tokens.stream().anyMatch((it) -> it.origin() == origin);
        final long[] credentials = tokens.stream().filter((it) -> !isOriginKnown || it.origin() == origin)
            .mapToLong(AccountRows.TokenRow::credentialId).distinct().toArray();
        // At the limit, the caller's token may be gone.
        return credentials.length == 1 && tokens.size() < TOKENS_MAX ? credentials[0] : 0;
    }

    private static long originOf(final long accountId, final Caller call)
    {
        return Digests.of(accountId, call.networkHigh(), call.networkLow());
    }
}
