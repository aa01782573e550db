package io.muster.codecs.match;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/**
 * Hashes the texts of tickets to 52 bits, which a double holds exactly. Rules compare these hashes. A player gains
 * nothing from a collision, since it could send the other text itself.
 */
public final class TextHash
{
    private static final long START = 0xCBF2_9CE4_8422_2325L;
    private static final long PRIME = 0x100_0000_01B3L;
    private static final int UNUSED_BITS = 12;

    private TextHash()
    {
    }

    public static long of(final String text)
    {
        return of(new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the hash of all bytes of a buffer. Allocates nothing. */
    public static long of(final DirectBuffer text)
    {
        long hash = START;
        for (int i = 0; i < text.capacity(); i++)
        {
            hash = (hash ^ text.getByte(i)) * PRIME;
        }
        return mix(hash) >>> UNUSED_BITS;
    }

    /** Spreads the bits of a number, by the finalizer of SplitMix64. */
    public static long mix(final long value)
    {
        final long first = (value ^ value >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        final long second = (first ^ first >>> 27) * 0x94D0_49BB_1331_11EBL;
        return second ^ second >>> 31;
    }
}
