package io.muster.world.leaderboard;

/**
 * The entry of an account in a season.
 *
 * @param name       empty for a deleted account.
 * @param timeMs     the epoch time of the latest score that has changed the entry.
 * @param instanceId with the tick the origin of that score; 0 for a score of an operator.
 * @param sequence   decides ties: the lower one ranks first.
 */
public record ScoreEntry(
    int rank,
    long accountId,
    String name,
    long value,
    int subValue,
    long timeMs,
    long instanceId,
    int tick,
    long sequence)
{
    ScoreEntry with(final int newRank, final long newValue, final int newSubValue)
    {
        return new ScoreEntry(newRank, accountId, name, newValue, newSubValue, timeMs, instanceId, tick, sequence);
    }

    ScoreEntry withName(final String newName)
    {
        return new ScoreEntry(rank, accountId, newName, value, subValue, timeMs, instanceId, tick, sequence);
    }
}
