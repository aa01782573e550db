package io.muster.client.leaderboard;

import java.util.List;

/** Entries in the order of their ranks. @param next the cursor of the next page; empty on the last page. */
public record LeaderboardPage(LeaderboardSeason season, List<LeaderboardEntry> entries, String next)
{
}
