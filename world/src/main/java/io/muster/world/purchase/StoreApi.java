package io.muster.world.purchase;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.RetryGate;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Date;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The common part of the stores' APIs: JSON over HTTP, and signed tokens. */
final class StoreApi
{
    static final ObjectMapper JSON = new ObjectMapper();
    static final int TOKEN_LIFE_S = 300;

    /** A player waits for a verification. A store may take longer to list its refunds. */
    private static final HttpCaller QUICK = HttpCaller.of(4_000).withReplyBytesMax(4 << 20);
    private static final HttpCaller PATIENT = QUICK.withReplyTimeout(30_000);

    private final Map<Endpoint, RetryGate> gates = new EnumMap<>(Endpoint.class);

    /** The stores limit each kind of request on its own. */
    enum Endpoint
    {
        TOKEN, PURCHASE, ACKNOWLEDGEMENT, REFUNDS, ORDER
    }

    StoreApi(final EpochClock clock)
    {
        Stream.of(Endpoint.values()).forEach((it) -> gates.put(it, new RetryGate(clock)));
    }

    /** @param bodyOrNull the JSON of a POST. */
    HttpReply send(final Endpoint endpoint, final String url, final String token, final String bodyOrNull)
        throws IOException
    {
        return send(endpoint, url, Map.of("Authorization", "Bearer " + token, "Content-Type", "application/json"),
            bodyOrNull == null ? null : bodyOrNull.getBytes(UTF_8));
    }

    HttpReply requestToken(final String url, final String form) throws IOException
    {
        return send(
            Endpoint.TOKEN, url, Map.of("Content-Type", "application/x-www-form-urlencoded"), form.getBytes(UTF_8));
    }

    private HttpReply send(
        final Endpoint endpoint, final String url, final Map<String, String> headers, final byte[] bodyOrNull)
        throws IOException
    {
        gates.get(endpoint).pass();
        return gates.get(endpoint)
            .note((endpoint == Endpoint.REFUNDS ? PATIENT : QUICK).send(url, headers, bodyOrNull));
    }

    static JsonNode jsonOf(final HttpReply reply) throws IOException
    {
        if (reply.status() / 100 != 2)
        {
            throw new IOException("the status is " + reply.status() +
                (reply.status() == 401 || reply.status() == 403 ? "; check the key and its permissions" : ""));
        }
        return JSON.readTree(reply.exactText());
    }

    /** True if the store knows nothing by the id in the request. */
    static boolean isUnknown(final HttpReply reply)
    {
        return reply.status() == 400 || reply.status() == 404 || reply.status() == 410;
    }

    static String encoded(final String text)
    {
        return URLEncoder.encode(text, UTF_8);
    }

    /** @throws IllegalArgumentException unless the text is a key in PKCS #8 and PEM. */
    static PrivateKey keyOf(final String algorithm, final String pem)
    {
        try
        {
            return KeyFactory.getInstance(algorithm).generatePrivate(
                new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""))));
        }
        catch (final GeneralSecurityException | IllegalArgumentException ex)
        {
            throw new IllegalArgumentException("there is no private key for " + algorithm + " in PEM", ex);
        }
    }

    static String tokenOf(final PrivateKey key, final String keyId, final JWTClaimsSet.Builder claims, final long nowMs)
        throws IOException
    {
        final SignedJWT token = new SignedJWT(
            new JWSHeader.Builder(key instanceof ECPrivateKey ? JWSAlgorithm.ES256 : JWSAlgorithm.RS256)
            .type(JOSEObjectType.JWT).keyID(keyId).build(),
            claims.issueTime(new Date(nowMs)).expirationTime(new Date(nowMs + 1_000L * TOKEN_LIFE_S)).build());
        try
        {
            token.sign(key instanceof ECPrivateKey curved ? new ECDSASigner(curved) : new RSASSASigner(key));
            return token.serialize();
        }
        catch (final JOSEException ex)
        {
            throw new IOException("the key cannot sign", ex);
        }
    }
}
