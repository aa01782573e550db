package io.muster.master.engine.leaderboard;

import io.muster.codecs.ScoreOrder;

/**
 * Packs the values of an entry into two words, so that the tree of a sorted index ranks them: a lower key is better.
 * <pre>
 *   high: value (54 bits), upper part of the sub-value (10 bits)
 *   low:  lower part of the sub-value (22 bits), sequence (42 bits)
 * </pre>
 * The sequence counts the changes of a season. It makes keys unique, and ranks the earlier of two equal pairs first,
 * even if the leader's clock goes back. At 100,000 changes a second it lasts for more than a year of one season.
 */
enum RankKey
{
    BOTH_DESCENDING(true, true),
    VALUE_DESCENDING(true, false),
    SUB_VALUE_DESCENDING(false, true),
    BOTH_ASCENDING(false, false);

    static final int SEQUENCE_BITS = 42;
    static final long SEQUENCE_MAX = (1L << SEQUENCE_BITS) - 1;

    private static final int LOW_SUB_BITS = Long.SIZE - SEQUENCE_BITS;
    private static final int HIGH_SUB_BITS = Integer.SIZE - LOW_SUB_BITS;

    private final long valueSign;
    /** Turns a sub-value into an unsigned number that ascends with the rank, and back. */
    private final int subMask;

    RankKey(final boolean isDescending, final boolean isSubDescending)
    {
        valueSign = isDescending ? -1 : 1;
        subMask = isSubDescending ? Integer.MAX_VALUE : Integer.MIN_VALUE;
    }

    /** Returns the packing for the numbers of two values of {@link ScoreOrder}. */
    static RankKey of(final long order, final long subOrder)
    {
        final boolean isSubDescending = subOrder == ScoreOrder.DESCENDING.value();
        if (order == ScoreOrder.DESCENDING.value())
        {
            return isSubDescending ? BOTH_DESCENDING : VALUE_DESCENDING;
        }
        return isSubDescending ? SUB_VALUE_DESCENDING : BOTH_ASCENDING;
    }

    long high(final long value, final int subValue)
    {
        return value * valueSign << HIGH_SUB_BITS | (subValue ^ subMask) >>> LOW_SUB_BITS;
    }

    /** The sign bit is flipped, because the tree compares signed numbers. */
    long low(final int subValue, final long sequence)
    {
        return ((long)(subValue ^ subMask) << SEQUENCE_BITS | sequence) ^ Long.MIN_VALUE;
    }

    long value(final long high)
    {
        return (high >> HIGH_SUB_BITS) * valueSign;
    }

    int subValue(final long high, final long low)
    {
        return (int)(high << LOW_SUB_BITS | (low ^ Long.MIN_VALUE) >>> SEQUENCE_BITS) ^ subMask;
    }

    static long sequence(final long low)
    {
        return low & SEQUENCE_MAX;
    }

    /** True if the first key ranks before the second. */
    static boolean isBefore(final long high, final long low, final long otherHigh, final long otherLow)
    {
        return high < otherHigh || high == otherHigh && low < otherLow;
    }
}
