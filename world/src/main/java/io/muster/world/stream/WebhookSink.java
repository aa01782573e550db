package io.muster.world.stream;

import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpCaller;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Posts events as a batch of CloudEvents, signed as the specification Standard Webhooks describes. */
final class WebhookSink implements EventSink
{
    static final String SECRET_SETTING = "events.webhook.secretFile";

    private static final String SECRET_PREFIX = "whsec_";
    private static final int SECRET_BYTES_MIN = 24;
    private static final String ALGORITHM = "HmacSHA256";
    private static final HttpCaller HTTP = HttpCaller.of(10_000).withReplyBytesMax(1 << 20);

    private final URI url;
    private final List<SecretKeySpec> keys;
    private final EpochClock clock;

    /**
     * @param secrets each gives a signature, so that a receiver can change to a new secret at its own time.
     * @throws io.muster.node.error.CodedException CONFIG_MALFORMED without a secret, or for a short one.
     */
    WebhookSink(final URI url, final List<String> secrets, final EpochClock clock)
    {
        this.url = url;
        this.clock = clock;
        keys = secrets.stream().filter((line) -> !line.isEmpty()).map(WebhookSink::keyOf).toList();
        if (keys.isEmpty())
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(SECRET_SETTING + " names a file without a secret");
        }
    }

    private static SecretKeySpec keyOf(final String secret)
    {
        final byte[] key = decode(secret.startsWith(SECRET_PREFIX) ? secret.substring(SECRET_PREFIX.length()) : secret);
        if (key.length < SECRET_BYTES_MIN)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(SECRET_SETTING + ": a secret is at least " + SECRET_BYTES_MIN +
                " bytes in Base64, as openssl rand -base64 32 prints");
        }

        return new SecretKeySpec(key, ALGORITHM);
    }

    /** The message of the decoder would show a part of the secret. */
    private static byte[] decode(final String base64)
    {
        try
        {
            return Base64.getDecoder().decode(base64);
        }
        catch (final IllegalArgumentException ex)
        {
            return new byte[0];
        }
    }

    @Override
    public String name()
    {
        return "webhook";
    }

    /** The path and the query may be secrets. */
    @Override
    public String target()
    {
        return url.getScheme() + "://" + url.getRawAuthority();
    }

    @Override
    public void send(final List<String> events) throws IOException
    {
        final byte[] body = ("[" + String.join(",", events) + "]").getBytes(StandardCharsets.UTF_8);
        final String id = UUID.nameUUIDFromBytes(body).toString();
        final String timestamp = Long.toString(TimeUnit.MILLISECONDS.toSeconds(clock.time()));
        final String signatures =
            keys.stream().map((key) -> sign(key, id + "." + timestamp + ".", body)).collect(Collectors.joining(" "));
        final int status = HTTP.send(url.toString(), Map.of("Content-Type", "application/cloudevents-batch+json",
            "webhook-id", id, "webhook-timestamp", timestamp, "webhook-signature", signatures), body).status();
        if (status / 100 != 2)
        {
            throw new IOException("the reply has the status " + status);
        }
    }

    private static String sign(final SecretKeySpec key, final String prefix, final byte[] body)
    {
        try
        {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update(prefix.getBytes(StandardCharsets.US_ASCII));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("every JDK has " + ALGORITHM, ex);
        }
    }
}
