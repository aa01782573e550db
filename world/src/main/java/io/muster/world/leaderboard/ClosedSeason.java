package io.muster.world.leaderboard;

/** A season that the store has. @param total the number of its entries. */
public record ClosedSeason(int season, long startsMs, long endsMs, int total)
{
}
