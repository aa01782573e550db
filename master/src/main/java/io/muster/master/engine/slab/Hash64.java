package io.muster.master.engine.slab;

import org.agrona.DirectBuffer;

/**
 * A 64-bit hash of numbers. It spreads each input bit over all output bits, so that hashes and digests can be cheap.
 */
public final class Hash64
{
    private static final long GOLDEN = 0x9E37_79B9_7F4A_7C15L;

    private Hash64()
    {
    }

    /**
     * Returns a bijective hash, in which each input bit changes about half the output bits: the finalizer of SplitMix64
     * (Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators, 2014).
     */
    public static long of(final long value)
    {
        long z = value + GOLDEN;
        z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return z ^ (z >>> 31);
    }

    /** Returns a hash of two numbers, which depends on their order. */
    public static long of(final long first, final long second)
    {
        return of(first * GOLDEN ^ second);
    }

    /** Returns a hash of a number and of bytes. */
    public static long of(final long seed, final DirectBuffer bytes, final int offset, final int length)
    {
        long hash = of(seed, length);
        for (int at = 0; at < length; at += Long.BYTES)
        {
            hash = of(hash, TextKey.word(bytes, offset, length, at));
        }
        return hash;
    }

    /** Multiplies two numbers to 128 bits and folds them to 64, as wyhash does. A factor of 0 erases the other one. */
    public static long fold(final long one, final long other)
    {
        return Math.multiplyHigh(one, other) ^ one * other;
    }
}
