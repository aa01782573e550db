package io.muster.game.service;

/**
 * The final place of one account in a season of a leaderboard.
 *
 * @param rank from 1.
 */
public record SeasonRank(String board, int season, int rank, long value)
{
}
