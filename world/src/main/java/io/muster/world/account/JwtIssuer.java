package io.muster.world.account;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private final RefusedTokens refused;
    private final EpochClock clock;

    JwtIssuer(final IssuerSettings settings, final EpochClock clock, final Consumer<String> warnings)
    {
        this.settings = settings;
        this.clock = clock;
        requests = new ServiceRequests("the issuer " + settings.issuer, warnings);
        refused = new RefusedTokens("a token of the issuer " + settings.issuer, clock, warnings);
        processor.setJWSTypeVerifier((type, context) -> check(type));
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
    CompletableFuture<Proof> verify(final SignedJWT token)
    {
        return pool.submit(() ->
        {
            try
            {
                final JWTClaimsSet claims = processor.process(token, null);
                // A signature may have several valid forms, so the digest leaves it out.
                return new Proof(new CredentialKey(CredentialKind.JWT, settings.issuer, claims.getSubject()),
                    Digests.of(token.getSigningInput()),
                    claims.getIssueTime() == null ? 0 : claims.getIssueTime().getTime(),
                    claims.getNotBeforeTime() == null ? 0 : claims.getNotBeforeTime().getTime() - CLOCK_SKEW_MS,
                    claims.getExpirationTime().getTime());
            }
            catch (final KeySourceException ex)
            {
                // While the issuer replies, only tokens with unknown key ids use up the rate of requests.
                throw ex instanceof RateLimitReachedException && !requests.isAway() ?
                    refused.refuse(RefusalCode.TOKEN_FOREIGN, "the issuer has no key with the id of its header") :
                    new AccountRefusal(RefusalCode.ISSUER_AWAY);
            }
            catch (final BadJOSEException | JOSEException ex)
            {
                throw refused.refuse(RefusalCode.TOKEN_FOREIGN,
                    ex.getMessage() + "; its algorithm is " + token.getHeader().getAlgorithm());
            }
        });
    }

    private void check(final JOSEObjectType type)
    {
        require(type == null || settings.types.stream().anyMatch((it) ->
            it.equalsIgnoreCase(type.getType()) || ("application/" + it).equalsIgnoreCase(type.getType())),
            RefusalCode.TOKEN_FOREIGN, () -> settings.prefix + "types lacks its type " + type);
    }

    private void require(final boolean holds, final RefusalCode code, final Supplier<String> reason)
    {
        if (!holds)
        {
            throw refused.refuse(code, reason.get());
        }
    }

    /** Checks the claims of a token whose signature is valid. */
    private void check(final JWTClaimsSet claims)
    {
        final List<String> audiences = claims.getAudience();
        final Set<String> ours = settings.audiences;
        final boolean isOurParty = claims.getClaim("azp") instanceof String party && ours.contains(party);
        require(audiences.stream().anyMatch(ours::contains) &&
            (ours.containsAll(audiences) || isOurParty), RefusalCode.TOKEN_FOREIGN,
            () -> settings.prefix + "audience does not cover its audience " + audiences);
        require(claims.getExpirationTime() != null && claims.getSubject() != null &&
            SUBJECT.matcher(claims.getSubject()).matches(), RefusalCode.CREDENTIAL_MALFORMED,
            () -> "it lacks the claim exp, or a valid claim sub");
        final long nowMs = clock.time();
        require(nowMs - CLOCK_SKEW_MS < claims.getExpirationTime().getTime() &&
            (claims.getNotBeforeTime() == null || claims.getNotBeforeTime().getTime() <= nowMs + CLOCK_SKEW_MS),
            RefusalCode.TOKEN_EXPIRED, () -> "it is not valid at the time of this node; it expires at " +
            claims.getExpirationTime().toInstant());
    }

    @Override
    public void close()
    {
        pool.close();
    }
}
