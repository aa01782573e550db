package io.muster.operations.cluster.world;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The origin of a call, for the audit.
 *
 * @param name    of the operator or the token.
 * @param channel such as {@code via=api role=admin}.
 * @param key     the same text for all repetitions of a change; null for a read.
 */
public record Requester(String name, String channel, String key)
{
    /** Queries of the master accept numbers of up to 18 digits. */
    private static final long HASH_MAX = 1_000_000_000_000_000_000L;

    /** Returns the key as a positive number. The store keeps such numbers, so the function must never change. */
    long keyHash()
    {
        try
        {
            final byte[] hash =
                MessageDigest.getInstance("SHA-256").digest(("world:" + key).getBytes(StandardCharsets.UTF_8));
            return 1 + Long.remainderUnsigned(ByteBuffer.wrap(hash).getLong(), HASH_MAX - 1);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
