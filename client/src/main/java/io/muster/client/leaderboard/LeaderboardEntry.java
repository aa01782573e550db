package io.muster.client.leaderboard;

/**
 * The entry of an account in a season.
 *
 * @param rank   among all entries of the season, from 1. Of two equal pairs of values the earlier ranks first.
 * @param name   empty for a deleted account in a closed season.
 * @param timeMs the epoch time at which the entry got its values.
 */
public record LeaderboardEntry(int rank, long accountId, String name, long value, int subValue, long timeMs)
{
}
