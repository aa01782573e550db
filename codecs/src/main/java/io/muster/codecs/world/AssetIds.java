package io.muster.codecs.world;

import io.muster.codecs.match.TextHash;
import org.agrona.DirectBuffer;

/** The keys of the master's table of assets. Two names may have the same id, so a reader compares the name too. */
public final class AssetIds
{
    private static final int BITS = 52;

    private AssetIds()
    {
    }

    /** Returns a positive number that JSON can hold. @param name UTF-8, the whole buffer. */
    public static long of(final DirectBuffer name)
    {
        return (TextHash.of(name) >>> Long.SIZE - BITS) + 1;
    }
}
