package io.muster.master.engine.index;

/** Packs two 32-bit numbers into a 64-bit number that sorts by the first and then by the second. */
public final class PackedPair
{
    /** The sign bit of the lower half. Flipping it makes the half, which compares as unsigned, sort as signed. */
    static final long SIGN = 0x8000_0000L;

    private static final long LOW = 0xFFFF_FFFFL;

    private PackedPair()
    {
    }

    /** Packs two numbers. A number outside the 32-bit range is replaced by the nearest one within it. */
    public static long of(final long first, final long second)
    {
        return nearest(first) << Integer.SIZE | (nearest(second) & LOW ^ SIGN);
    }

    /** Returns the second number. */
    public static long second(final long pair)
    {
        return (int)(pair ^ SIGN);
    }

    private static long nearest(final long value)
    {
        return Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, value));
    }
}
