package io.muster.world.account;

import io.muster.world.link.Caller;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Fast hashes, for secrets that are random and for the identity of requests. */
final class Digests
{
    private Digests()
    {
    }

    static byte[] sha256(final byte[] bytes)
    {
        try
        {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("this JVM has no SHA-256", ex);
        }
    }

    static long of(final byte[] bytes)
    {
        return ByteBuffer.wrap(sha256(bytes)).getLong();
    }

    static long of(final String text)
    {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    static long of(final long... numbers)
    {
        final ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        return of(bytes.array());
    }

    /** Returns a number that is equal for a call and its repeats, on every world node. */
    static long of(final Caller call)
    {
        return of(call.nodeId(), call.connectionId(), call.callId(), call.accountId(), call.keyEpoch());
    }
}
