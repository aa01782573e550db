package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Resource;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.SecretFile;
import io.muster.node.text.TextFile;
import io.muster.node.text.WebUrls;
import io.muster.node.tls.PemFile;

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
import java.util.function.Consumer;
import java.util.stream.Stream;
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
    static JWSKeySelector<SecurityContext> of(
        final IssuerSettings issuer, final ServiceRequests requests, final Consumer<String> warnings)
    {
        if (issuer.secretFile.isEmpty() && issuer.publicKeyFile.isEmpty())
        {
            return published(issuer, requests);
        }
        final List<Key> key = issuer.secretFile.isEmpty() ? List.of(publicKey(issuer)) : secrets(issuer, warnings);
        if (!key.isEmpty())
        {
            warnOfUnfitKey(issuer, key.get(key.size() - 1), warnings);
        }

        return (header, context) -> issuer.algorithms.contains(header.getAlgorithm()) ? key : List.of();
    }

    /** The node still starts, for the other kinds of login. A public key cannot fit both default algorithms. */
    private static void warnOfUnfitKey(final IssuerSettings issuer, final Key key, final Consumer<String> warnings)
    {
        final List<String> unfit =
            issuer.algorithms.stream().filter((it) -> !fits(key, it)).map(JWSAlgorithm::getName).sorted().toList();
        final boolean isSecret = !issuer.secretFile.isEmpty();
        if (isSecret ? !unfit.isEmpty() : unfit.size() == issuer.algorithms.size())
        {
            warnings.accept(ErrorCode.ISSUER_KEY_UNUSABLE.code() + " " + issuer.prefix + "algorithms: the key in " +
                issuer.secretFile + issuer.publicKeyFile + " does not fit " + String.join(" or ", unfit) +
                ", so all such tokens are refused; " + (isSecret ? "HS384 needs 48 bytes, and HS512 needs 64" :
                "RS and PS need RSA, and ES256, ES384 and ES512 need the curves P-256, P-384 and P-521"));
        }
    }

    private static boolean fits(final Key key, final JWSAlgorithm algorithm)
    {
        if (key instanceof ECPublicKey ec)
        {
            return JWSAlgorithm.Family.EC.contains(algorithm) &&
                Curve.forJWSAlgorithm(algorithm).contains(Curve.forECParameterSpec(ec.getParams()));
        }

        return key instanceof RSAPublicKey ? JWSAlgorithm.Family.RSA.contains(algorithm) :
            key.getEncoded().length * Byte.SIZE >= Integer.parseInt(algorithm.getName().substring("HS".length()));
    }

    /**
     * Returns the first line as text, and also as the bytes of the file where those differ. An issuer that reads the
     * same file may take a byte order mark for a part of the secret. A file that begins with a comment has no key,
     * since others could guess that line. The node still starts, for the other logins.
     */
    private static List<Key> secrets(final IssuerSettings issuer, final Consumer<String> warnings)
    {
        final String setting = issuer.prefix + "secretFile";
        final Path file = Path.of(issuer.secretFile);
        final byte[] bytes = SecretFile.bytes(setting, file);
        final String text = TextFile.decode(setting + ": " + file, bytes, ErrorCode.CONFIG_MALFORMED);
        if (SecretFile.hasHeading(text))
        {
            warnings.accept(ErrorCode.ISSUER_KEY_UNUSABLE.code() + " " + setting + ": the first line of " + file +
                " is a comment or a header, so all tokens are refused; the file must contain only the secret");
            return List.of();
        }
        SecretFile.doubtOf(setting, file, text).ifPresent(warnings);
        final List<Key> keys = Stream.of(new String(bytes, StandardCharsets.UTF_8), text)
            .map(SecretFile::firstLineOf).distinct().map((line) -> line.getBytes(StandardCharsets.UTF_8))
            .filter((secret) -> secret.length >= SECRET_BYTES_MIN)
            .<Key>map((secret) -> new SecretKeySpec(secret, "HMAC")).toList();
        if (keys.isEmpty())
        {
            throw ErrorCode.ISSUER_KEY_UNUSABLE.exception(
                setting + ": the first line of " + file + " has fewer than " + SECRET_BYTES_MIN + " bytes");
        }
        return keys;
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
                keysOf(isDiscovered ? requests.fetch(jwksUrlOf(issuer, reply)) : reply)))
                .refreshAheadCache(false).outageTolerant(OUTAGE_MS).build());
        }
        catch (final IOException ex)
        {
            throw ErrorCode.SETTING_MALFORMED.exception(issuer.prefix + "jwksUrl is no URL");
        }
    }

    private static String jwksUrlOf(final IssuerSettings issuer, final JsonNode configuration) throws IOException
    {
        final String url = configuration.path("jwks_uri").asText();
        final boolean isDowngrade = issuer.issuer.startsWith("https:") && !url.startsWith("https:");
        if (!issuer.issuer.equals(configuration.path("issuer").asText()) || isDowngrade ||
            !WebUrls.secureFaultOf(url).isEmpty())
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
