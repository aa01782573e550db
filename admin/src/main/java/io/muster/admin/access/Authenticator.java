package io.muster.admin.access;

import io.muster.admin.access.TokenFile.StoredToken;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;
import org.agrona.concurrent.NanoClock;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Finds the role of a request by its token. Any thread may use it. */
public final class Authenticator
{
    private static final String SCHEME = "Bearer ";
    private static final String TOKEN_FILE = "admin.tokenFile";

    private final FailedLogins failures = new FailedLogins();
    private final Path tokenFileOrNull;
    private final TokenFile tokens;
    private final NanoClock clock;

    /** @param tokenFile empty if there is none. It is read for each request, so a change is effective at once. */
    public Authenticator(final String tokenFile, final TokenFile tokens, final NanoClock clock)
    {
        tokenFileOrNull = tokenFile.isEmpty() ? null : Path.of(tokenFile);
        this.tokens = tokens;
        this.clock = clock;
    }

    /**
     * Returns the caller. Attempts are limited by address and token id, so that a client cannot lock out another one.
     *
     * @param authorization the header, or null.
     * @throws CodedException      TOKEN_INVALID.
     * @throws RetryLaterException LOGINS_TOO_MANY.
     */
    public Caller authenticate(final String authorization, final String address)
    {
        final String token = authorization != null && authorization.startsWith(SCHEME) ?
            authorization.substring(SCHEME.length()) : "";
        if (isFileToken(token))
        {
            return new Caller(0, "local", Role.ADMIN, address);
        }
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
        final String client = address + '/' + TokenFile.idOf(token);
        final long pauseMs = failures.pauseMs(client, nowMs);
        if (pauseMs > 0)
        {
            throw new RetryLaterException(
                ErrorCode.LOGINS_TOO_MANY.exception("retry in " + (pauseMs + 999) / 1_000 + " s"), pauseMs);
        }
        final Optional<StoredToken> known = tokens.find(token, System.currentTimeMillis());
        if (known.isEmpty())
        {
            failures.onFailure(client, nowMs);
            throw ErrorCode.TOKEN_INVALID.exception(token.isEmpty() ?
                "the header Authorization: Bearer TOKEN is missing" : "the token is unknown, expired or revoked");
        }
        failures.onSuccess(client);
        return new Caller(known.get().id(), known.get().name(), known.get().role(), address);
    }

    private boolean isFileToken(final String token)
    {
        return tokenFileOrNull != null && Files.exists(tokenFileOrNull) && MessageDigest.isEqual(
            AccessToken.read(TOKEN_FILE, tokenFileOrNull).value().getBytes(StandardCharsets.US_ASCII),
            token.getBytes(StandardCharsets.US_ASCII));
    }
}
