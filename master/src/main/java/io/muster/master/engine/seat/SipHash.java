package io.muster.master.engine.seat;

/**
 * SipHash-2-4 (Aumasson and Bernstein, 2012) of 16 bytes: a keyed function whose results reveal neither the key nor
 * other results. Key and message are two little-endian words each.
 */
final class SipHash
{
    private static final long LENGTH_WORD = 16L << 56;

    private long v0;
    private long v1;
    private long v2;
    private long v3;

    long of(final long firstKey, final long secondKey, final long first, final long second)
    {
        v0 = firstKey ^ 0x736f6d6570736575L;
        v1 = secondKey ^ 0x646f72616e646f6dL;
        v2 = firstKey ^ 0x6c7967656e657261L;
        v3 = secondKey ^ 0x7465646279746573L;
        absorb(first);
        absorb(second);
        absorb(LENGTH_WORD);
        v2 ^= 0xFF;
        mix(4);
        return v0 ^ v1 ^ v2 ^ v3;
    }

    private void absorb(final long word)
    {
        v3 ^= word;
        mix(2);
        v0 ^= word;
    }

    private void mix(final int rounds)
    {
        for (int i = 0; i < rounds; i++)
        {
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32) + v3;
            v2 += v1;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 = Long.rotateLeft(v2, 32);
        }
    }
}
