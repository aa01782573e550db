package io.muster.codecs.leaderboard;

/** The limits of leaderboards. */
public final class LeaderboardLimits
{
    /** Leaderboards of a cluster. A further one is refused with LEADERBOARDS_FULL. */
    public static final int BOARDS_MAX = 128;
    /** The magnitude of a value, which JavaScript must hold exactly. Beyond it a score is SCORE_OUT_OF_RANGE. */
    public static final long VALUE_MAX = (1L << 53) - 1;
    /** Entries of a page. A larger page is refused with LIMIT_OUT_OF_RANGE. */
    public static final int PAGE_ENTRIES_MAX = 100;
    /** Entries of a {@code ScoresFound}, which must fit into the result of a query. */
    public static final int FOUND_ENTRIES_MAX = 36;

    private LeaderboardLimits()
    {
    }

    /** True if a value is within the range of scores. */
    public static boolean isValue(final long value)
    {
        return value >= -VALUE_MAX && value <= VALUE_MAX;
    }
}
