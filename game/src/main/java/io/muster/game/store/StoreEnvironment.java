package io.muster.game.store;

import io.muster.game.spool.SpoolDisk;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

import java.util.function.Consumer;

/**
 * The surroundings of a {@link StoreAgent}.
 *
 * @param nodeId   of this game node.
 * @param bytesMax the setting game.spoolMax.
 * @param log      receives sentences for an operator.
 */
public record StoreEnvironment(
    int nodeId, SpoolDisk disk, long bytesMax, NanoClock clock, EpochClock epochClock, Consumer<String> log)
{
    private static final int SEGMENT_BYTES_MAX = 4 << 20;

    int segmentBytes()
    {
        return (int)Math.min(SEGMENT_BYTES_MAX, bytesMax / 16);
    }
}
