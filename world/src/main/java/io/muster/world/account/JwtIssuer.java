package io.muster.world.account;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import org.agrona.concurrent.EpochClock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Verifies the JWTs of one issuer, on threads of its own, so that a slow issuer delays no other login. */
final class JwtIssuer implements AutoCloseable
{
    private static final long CLOCK_SKEW_MS = 60_000;
    private static final int THREADS = 2;
    private static final int WAITING_MAX = 1_024;
    private static final Pattern SUBJECT = Pattern.compile("\\P{C}{1," + CredentialKey.SUBJECT_BYTES_MAX + "}");

    private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    private final BoundedPool pool = new BoundedPool("issuer", THREADS, WAITING_MAX);
    private final IssuerSettings settings;
    private final ServiceRequests requests;
    private final EpochClock clock;

    JwtIssuer(final IssuerSettings settings, final EpochClock clock, final Consumer<String> warnings)
    {
        this.settings = settings;
        this.clock = clock;
        requests = new ServiceRequests("the issuer " + settings.issuer, warnings);
        processor.setJWSKeySelector(IssuerKeys.of(settings, requests, warnings));
        processor.setJWTClaimsSetVerifier((claims, context) -> check(claims));
    }

    /** True if the claim {@code iss} names this issuer. Google spells its name in two ways. */
    boolean isNamedBy(final String claim)
    {
        return settings.issuer.equals(claim) ||
            IssuerSettings.GOOGLE.equals(settings.issuer) && settings.issuer.equals("https://" + claim);
    }

    /** Verifies a token that names this issuer. */
    CompletableFuture<CredentialKey> verify(final SignedJWT token)
    {
        return pool.submit(() ->
        {
            try
            {
                return new CredentialKey(
                    CredentialKind.JWT, settings.issuer, processor.process(token, null).getSubject());
            }
            catch (final KeySourceException ex)
            {
                // While the issuer replies, only tokens with unknown key ids use up the rate of requests.
                throw new AccountRefusal(ex instanceof RateLimitReachedException && !requests.isAway() ?
                    RefusalCode.TOKEN_FOREIGN : RefusalCode.ISSUER_AWAY);
            }
            catch (final BadJOSEException | JOSEException ex)
            {
                throw new AccountRefusal(RefusalCode.TOKEN_FOREIGN);
            }
        });
    }

    /** Checks the claims of a token whose signature is valid. */
    private void check(final JWTClaimsSet claims)
    {
        final List<String> audiences = claims.getAudience();
        final boolean isOurParty = claims.getClaim("azp") instanceof String party && settings.audiences.contains(party);
        AccountRefusal.require(audiences.stream().anyMatch(settings.audiences::contains) &&
            (settings.audiences.containsAll(audiences) || isOurParty), RefusalCode.TOKEN_FOREIGN);
        AccountRefusal.require(claims.getExpirationTime() != null && claims.getSubject() != null &&
            SUBJECT.matcher(claims.getSubject()).matches(), RefusalCode.CREDENTIAL_MALFORMED);
        final long nowMs = clock.time();
        AccountRefusal.require(nowMs - CLOCK_SKEW_MS < claims.getExpirationTime().getTime() &&
            (claims.getNotBeforeTime() == null || claims.getNotBeforeTime().getTime() <= nowMs + CLOCK_SKEW_MS),
            RefusalCode.TOKEN_EXPIRED);
    }

    @Override
    public void close()
    {
        pool.close();
    }
}
