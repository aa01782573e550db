package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Resource;
import io.muster.node.error.ErrorCode;
import io.muster.node.tls.PemFile;
import io.muster.world.sql.DatabasePassword;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.crypto.spec.SecretKeySpec;

/** Finds the keys of an issuer. They come from the settings alone: a token cannot name a key or its address. */
final class IssuerKeys
{
    private static final int SECRET_BYTES_MIN = 32;
    private static final int RSA_BITS_MIN = 2_048;
    private static final long OUTAGE_MS = TimeUnit.HOURS.toMillis(6);

    private IssuerKeys()
    {
    }

    /** Reads the file of a key. Keys at a URL are fetched when the first token arrives. */
    static JWSKeySelector<SecurityContext> of(final IssuerSettings issuer, final ServiceRequests requests)
    {
        if (issuer.secretFile.isEmpty() && issuer.publicKeyFile.isEmpty())
        {
            return published(issuer, requests);
        }
        final List<Key> key = List.of(issuer.secretFile.isEmpty() ? publicKey(issuer) : secret(issuer));
        return (header, context) -> issuer.algorithms.contains(header.getAlgorithm()) ? key : List.of();
    }

    private static Key secret(final IssuerSettings issuer)
    {
        final byte[] secret =
            DatabasePassword.read(issuer.prefix + "secretFile", issuer.secretFile).getBytes(StandardCharsets.UTF_8);
        if (secret.length < SECRET_BYTES_MIN)
        {
            throw ErrorCode.ISSUER_KEY_UNUSABLE.exception(issuer.prefix + "secretFile: the first line of " +
                issuer.secretFile + " has fewer than " + SECRET_BYTES_MIN + " bytes");
        }
        return new SecretKeySpec(secret, "HMAC");
    }

    private static Key publicKey(final IssuerSettings issuer)
    {
        final String setting = issuer.prefix + "publicKeyFile: ";
        try
        {
            final Key key = PemFile.read(Path.of(issuer.publicKeyFile)).publicKey();
            if (key instanceof ECPublicKey ||
                key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() >= RSA_BITS_MIN)
            {
                return key;
            }
            throw ErrorCode.ISSUER_KEY_UNUSABLE.exception(setting + "the key in " + issuer.publicKeyFile +
                " is neither EC, nor RSA of at least " + RSA_BITS_MIN + " bits");
        }
        catch (final IOException ex)
        {
            throw ErrorCode.ISSUER_KEY_UNUSABLE.exception(setting + "cannot read " + issuer.publicKeyFile, ex);
        }
        catch (final GeneralSecurityException ex)
        {
            throw ErrorCode.ISSUER_KEY_UNUSABLE.exception(setting + ex.getMessage(), ex);
        }
    }

    /** Nimbus caches the keys for five minutes, and fetches them again for an unknown key id, with a rate limit. */
    private static JWSKeySelector<SecurityContext> published(
        final IssuerSettings issuer, final ServiceRequests requests)
    {
        final boolean isDiscovered = issuer.jwksUrl.isEmpty();
        final String url =
            isDiscovered ? issuer.issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration" : issuer.jwksUrl;
        try
        {
            return new JWSVerificationKeySelector<>(issuer.algorithms, JWKSourceBuilder.<SecurityContext>create(
                URI.create(url).toURL(), (ignored) -> requests.get(url, (reply) ->
                keysOf(isDiscovered ? ServiceRequests.fetch(jwksUrlOf(issuer, reply)) : reply)))
                .refreshAheadCache(false).outageTolerant(OUTAGE_MS).build());
        }
        catch (final IOException ex)
        {
            throw ErrorCode.SETTING_MALFORMED.exception(issuer.prefix + "jwksUrl" + ServiceRequests.URL_RULE);
        }
    }

    private static String jwksUrlOf(final IssuerSettings issuer, final JsonNode configuration) throws IOException
    {
        final String url = configuration.path("jwks_uri").asText();
        final boolean isDowngrade = issuer.issuer.startsWith("https:") && !url.startsWith("https:");
        if (!issuer.issuer.equals(configuration.path("issuer").asText()) || !ServiceRequests.isSecure(url) ||
            isDowngrade)
        {
            throw new IOException("its OIDC configuration names another issuer, or no jwks_uri with https");
        }
        return url;
    }

    private static Resource keysOf(final JsonNode reply) throws IOException
    {
        if (!reply.path("keys").isArray())
        {
            throw new IOException("the reply is not a set of keys");
        }
        return new Resource(reply.toString(), "application/json");
    }
}
