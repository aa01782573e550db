package io.muster.world.stream;

import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.RetryGate;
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
    private static final int TOO_LARGE = 413;
    private static final String ALGORITHM = "HmacSHA256";
    private static final HttpCaller HTTP = HttpCaller.of(10_000).withReplyBytesMax(1 << 20);

    private final URI url;
    private final List<SecretKeySpec> keys;
    private final EpochClock clock;
    private final RetryGate gate;

    /** Falls when the receiver refuses a body as too large. A single event is sent whatever its size. */
    private int bodyBytesMax;

    /**
     * @param secrets each gives a signature, so that a receiver can change to a new secret at its own time.
     * @throws io.muster.node.error.CodedException CONFIG_MALFORMED without a secret, or for a short one.
     */
    WebhookSink(final URI url, final List<String> secrets, final int bodyBytesMax, final EpochClock clock)
    {
        this.bodyBytesMax = bodyBytesMax;
        this.url = url;
        this.clock = clock;
        gate = new RetryGate(clock);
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
    public int send(final List<String> events) throws IOException
    {
        while (true)
        {
            final int count = countThatFits(events);
            final byte[] body =
                ("[" + String.join(",", events.subList(0, count)) + "]").getBytes(StandardCharsets.UTF_8);
            final int status = post(body);
            if (status / 100 == 2)
            {
                return count;
            }
            if (status != TOO_LARGE || count == 1)
            {
                throw new IOException("the reply has the status " + status +
                    (status == TOO_LARGE ? " for a single event of " + body.length + " bytes" : ""));
            }
            bodyBytesMax = body.length / 2;
        }
    }

    private int countThatFits(final List<String> events)
    {
        int count = 0;
        for (int bytes = 1; count < events.size(); count++)
        {
            bytes += events.get(count).getBytes(StandardCharsets.UTF_8).length + 1;
            if (bytes > bodyBytesMax)
            {
                break;
            }
        }
        return Math.max(1, count);
    }

    /** Returns the status of the reply. The id follows from the body, so a repeat has the same id on every node. */
    private int post(final byte[] body) throws IOException
    {
        gate.pass();
        final String id = UUID.nameUUIDFromBytes(body).toString();
        final String timestamp = Long.toString(TimeUnit.MILLISECONDS.toSeconds(clock.time()));
        final String signatures =
            keys.stream().map((key) -> sign(key, id + "." + timestamp + ".", body)).collect(Collectors.joining(" "));
        return gate.note(HTTP.deliver(url.toString(), Map.of("Content-Type", "application/cloudevents-batch+json",
            "webhook-id", id, "webhook-timestamp", timestamp, "webhook-signature", signatures), body)).status();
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
