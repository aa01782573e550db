package io.muster.game.saved;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A part of the stream of steps of one instance. On the disk it is an entry of a spool: a byte of flags, then the
 * steps.
 *
 * @param version   the checksum of the game's jar, or 0.
 * @param isSeed    true if the steps begin with a seed, which replaces all earlier parts.
 * @param isDurable true if the master counts the commands of the instance.
 * @param isAlone   true if no standby on another node can continue the instance.
 */
public record SavedPart(long instanceId, long version, boolean isSeed, boolean isDurable, boolean isAlone, byte[] steps)
{
    private static final int SEED = 1;
    private static final int DURABLE = 2;
    private static final int ALONE = 4;

    static SavedPart decode(final long instanceId, final long version, final byte[] entry)
    {
        return new SavedPart(instanceId, version, (entry[0] & SEED) != 0, (entry[0] & DURABLE) != 0,
            (entry[0] & ALONE) != 0, Arrays.copyOfRange(entry, 1, entry.length));
    }

    byte[] encode()
    {
        return ByteBuffer.allocate(1 + steps.length)
            .put((byte)((isSeed ? SEED : 0) | (isDurable ? DURABLE : 0) | (isAlone ? ALONE : 0))).put(steps).array();
    }
}
