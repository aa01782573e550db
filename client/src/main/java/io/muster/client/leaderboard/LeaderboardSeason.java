package io.muster.client.leaderboard;

/**
 * A season of a leaderboard.
 *
 * @param number from 1.
 * @param endsMs an epoch time, or 0 if the season has no end.
 * @param total  the number of its entries.
 */
public record LeaderboardSeason(String board, int number, long startsMs, long endsMs, int total)
{
}
