package io.muster.world.account;

import com.nimbusds.jwt.SignedJWT;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochClock;

import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Finds the identity that a credential without a password proves: that of a device, an issuer's user or Steam's. */
final class IdentityProviders implements AutoCloseable
{
    private final List<JwtIssuer> issuers;
    /** Null if Steam is off. */
    private final SteamTickets steam;
    private final NetworkLimit failures;
    private final RefusedTokens refused;

    IdentityProviders(
        final AccountSettings settings,
        final NetworkLimit failures,
        final EpochClock clock,
        final Consumer<String> warnings)
    {
        this.failures = failures;
        issuers = settings.issuers.stream().map((issuer) -> new JwtIssuer(issuer, clock, warnings)).toList();
        steam = settings.steam.appId == 0 ? null : new SteamTickets(settings.steam, clock, warnings);
        refused = new RefusedTokens("a login", clock, warnings);
    }

    /** Verifies a credential. A refusal is thrown, or fails the future. */
    CompletableFuture<Proof> verify(final Caller call, final CredentialKind kind, final byte[] secret)
    {
        return switch (kind)
        {
            case DEVICE -> CompletableFuture.completedFuture(Proof.of(CredentialKey.ofDevice(secret)));
            case JWT -> verifyJwt(new String(secret, StandardCharsets.US_ASCII));
            case STEAM -> verifyTicket(call, new String(secret, StandardCharsets.US_ASCII))
                .thenApply((key) -> Proof.ofTicket(key, secret));
            default -> throw new AccountRefusal(RefusalCode.CREDENTIAL_MALFORMED);
        };
    }

    private CompletableFuture<Proof> verifyJwt(final String text)
    {
        final SignedJWT token;
        final String claim;
        try
        {
            token = SignedJWT.parse(text);
            claim = token.getJWTClaimsSet().getIssuer();
        }
        catch (final ParseException | RuntimeException ex)
        {
            throw new AccountRefusal(RefusalCode.CREDENTIAL_MALFORMED);
        }
        return issuers.stream().filter((issuer) -> issuer.isNamedBy(claim)).findFirst()
            .orElseThrow(() -> refused.refuse(RefusalCode.TOKEN_FOREIGN, "accounts.issuers lacks the issuer " + claim))
            .verify(token);
    }

    /** Each ticket costs a request of the publisher's quota, so wrong tickets count like wrong passwords. */
    private CompletableFuture<CredentialKey> verifyTicket(final Caller call, final String ticket)
    {
        if (steam == null)
        {
            throw refused.refuse(RefusalCode.TOKEN_FOREIGN, "it has a ticket of Steam, and accounts.steam.appId is 0");
        }
        failures.check(call);
        return steam.verify(call, ticket).whenComplete((key, error) ->
        {
            final AccountRefusal refusal = AccountRefusal.of(error);
            if (refusal != null && refusal.code() == RefusalCode.TOKEN_FOREIGN)
            {
                failures.count(call, Digests.of(ticket));
            }
        });
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(issuers);
        CloseHelper.close(steam);
    }
}
