package io.muster.world.service;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/**
 * The keys of the random numbers of work that has no stored key. A batch may drop a run because of what it has drawn,
 * so each run of one task on this node gets the same key.
 */
final class WorkKeys
{
    private final byte[] secret;

    WorkKeys(final RandomGenerator secrets)
    {
        secret = RunInput.newKey(secrets);
    }

    byte[] of(final long owner, final long taskId)
    {
        return Reservations.sha256(
            ByteBuffer.allocate(secret.length + 2 * Long.BYTES).put(secret).putLong(owner).putLong(taskId).array());
    }
}
