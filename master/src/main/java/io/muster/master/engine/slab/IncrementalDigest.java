package io.muster.master.engine.slab;

/**
 * An incremental digest: the sum of all words, each multiplied by a key of its position. The sum has 128 bits, so no
 * product loses a bit. It does not depend on the order of changes, words of zero add nothing, and each change costs one
 * multiplication.
 * <p>
 * A difference in one word always changes the sum. A difference in two words cancels only if their ratio equals that of
 * the two keys. The keys are pseudorandom numbers of 62 bits, so both words must then be near 2^62 divided by the
 * common factor of the keys. (Nothing is truncated below 2^128. In a sum of 64 bits the top bits of any two words would
 * cancel.) Other differences, and the folding of the sum to 64 bits, collide with a probability of 1 in 2^64.
 */
final class IncrementalDigest
{
    private static final long FIRST = 0x9E37_79B9_7F4A_7C15L;
    private static final long SECOND = 0xD6E8_FEB8_6659_FD93L;
    private static final long EMPTY = Hash64.of(0, 0);

    private long high;
    private long low;

    void reset()
    {
        high = 0;
        low = 0;
    }

    /** Updates the sum for a changed word. Words are signed here. */
    void change(final long position, final long before, final long after)
    {
        final long key = keyOf(position);
        final long change = after - before;
        long productHigh = Math.multiplyHigh(key, change);
        if (((after ^ before) & (after ^ change)) < 0)
        {
            productHigh += after < 0 ? -key : key; // The difference has 65 bits.
        }
        final long product = key * change;
        final long sum = low + product;
        final long carry = (low & product | (low | product) & ~sum) >>> 63; // A branch would be unpredictable.
        low = sum;
        high += productHigh + carry;
    }

    /** Returns the sum folded to 64 bits; 0 if all words are zero. */
    long value()
    {
        return Hash64.of(high, low) ^ EMPTY;
    }

    /** Returns an odd key below 2^62, so that two products and their sum fit into 128 bits. */
    private static long keyOf(final long position)
    {
        final long key = position * FIRST + SECOND;
        return (key ^ key >>> 32) * SECOND >>> 2 | 1;
    }
}
