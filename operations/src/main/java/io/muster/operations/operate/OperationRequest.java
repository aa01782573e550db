package io.muster.operations.operate;

import io.muster.codecs.OperationKind;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;

/**
 * A request for an operation.
 *
 * @param parameters what its executor needs to know, in a format of its own; at most 248 bytes. Another console may
 *                   have to continue the operation with them.
 * @param by         name of the operator, at most 32 bytes.
 * @param reason     of the operator, at most 160 bytes.
 * @param key        a random positive number. A repeated request with the same key is the same operation.
 * @param timeout    after which the operation has failed; at most a week.
 * @param partOf     id of the operation of which this is a step, or 0. A step may use the lock of that operation.
 * @param options    further parameters of the request to a master, which drains have.
 */
public record OperationRequest(
    OperationKind kind, OperationTarget target, String parameters, String by, String reason, long key,
    Duration timeout, long partOf, String options)
{
    /** The longest timeout of an operation. */
    public static final Duration TIMEOUT_MAX = Duration.ofDays(7);

    private static final int BY_BYTES_MAX = 32;
    private static final Duration TIMEOUT = Duration.ofHours(1);
    /** Queries accept numbers of up to 18 digits. */
    private static final long KEY_MAX = 1_000_000_000_000_000_000L;

    /** Loaded late, since a SecureRandom delays commands that only read. */
    private static final class Keys
    {
        static final SecureRandom RANDOM = new SecureRandom();
    }

    /** Returns a request by the user of this process, with a new key and a timeout of an hour. */
    public static OperationRequest of(final OperationKind kind, final OperationTarget target, final String reason)
    {
        return new OperationRequest(
            kind, target, "", operator(), reason, newKey(), TIMEOUT, 0, "");
    }

    /** Returns the name of the user of this process, as the log can store it. */
    public static String operator()
    {
        return OperationText.shorten(System.getProperty("user.name"), BY_BYTES_MAX);
    }

    static long newKey()
    {
        return Keys.RANDOM.nextLong(1, KEY_MAX);
    }

    public OperationRequest withParameters(final String newParameters)
    {
        return new OperationRequest(kind, target, newParameters, by, reason, key, timeout, partOf, options);
    }

    public OperationRequest withTimeout(final Duration newTimeout)
    {
        return new OperationRequest(kind, target, parameters, by, reason, key, newTimeout, partOf, options);
    }

    public OperationRequest withKey(final long newKey)
    {
        return new OperationRequest(kind, target, parameters, by, reason, newKey, timeout, partOf, options);
    }

    public OperationRequest withBy(final String newBy)
    {
        return new OperationRequest(kind, target, parameters, newBy, reason, key, timeout, partOf, options);
    }

    public OperationRequest withOptions(final String newOptions)
    {
        return new OperationRequest(kind, target, parameters, by, reason, key, timeout, partOf, newOptions);
    }

    /** Returns the same request as a step of a running operation. */
    public OperationRequest asPartOf(final long operationId)
    {
        return new OperationRequest(kind, target, parameters, by, reason, key, timeout, operationId, options);
    }

    /** Returns the parameters of the request to a master. */
    String query()
    {
        return "key=" + key + "&kind=" + word(kind) + "&targetKind=" + word(target.kind()) + "&target=" + target.id() +
            "&timeoutMs=" + timeout.toMillis() + "&partOf=" + partOf + "&by=" + encode(by) +
            "&reason=" + encode(reason) + "&parameters=" + encode(parameters) + options;
    }

    static String word(final Enum<?> value)
    {
        return value.name().toLowerCase(Locale.ROOT);
    }

    static String encode(final String text)
    {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
