package io.muster.match.pool;

/**
 * Limits the work of deep searches, and of wide searches for teams. Changes and time earn the credit. A quiet queue
 * can give each ticket such a search at once. In a busy queue they cost a bounded share, since new tickets open more
 * matches than these searches would.
 */
final class DeepCredit
{
    private static final long WORK_MAX = 2_000_000;
    private static final long WORK_PER_CHANGE = 100;
    private static final long WORK_PER_MS = 5;

    private long work = WORK_MAX;
    private long earnedMs;

    void onTime(final long nowMs)
    {
        earn(WORK_PER_MS * Math.max(0, nowMs - earnedMs));
        earnedMs = nowMs;
    }

    void onChange()
    {
        earn(WORK_PER_CHANGE);
    }

    private void earn(final long amount)
    {
        work = Math.min(WORK_MAX, work + amount);
    }

    /** The credit may become negative, since the work of a search is known only after it. */
    void spend(final long amount)
    {
        work -= amount;
    }

    boolean isLeft()
    {
        return work > 0;
    }

    /** Returns the time from which there is credit, if nothing changes. */
    long leftFromMs()
    {
        return isLeft() ? earnedMs : earnedMs - work / WORK_PER_MS + 1;
    }
}
