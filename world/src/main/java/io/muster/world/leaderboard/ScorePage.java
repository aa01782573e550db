package io.muster.world.leaderboard;

import java.util.List;

/**
 * Entries of a season in the order of their ranks.
 *
 * @param total the number of all entries of the season.
 * @param next  the cursor of the next page; empty on the last page.
 */
public record ScorePage(
    String board, int season, long startsMs, long endsMs, int total, List<ScoreEntry> entries, String next)
{
    /** Returns this page with other entries, and with the cursor behind them. */
    ScorePage with(final List<ScoreEntry> newEntries, final boolean hasMore)
    {
        final String cursor = hasMore && !newEntries.isEmpty() ?
            ScoreCursor.after(season, newEntries.get(newEntries.size() - 1)).text() : "";
        return new ScorePage(board, season, startsMs, endsMs, total, List.copyOf(newEntries), cursor);
    }

    boolean hasMore()
    {
        return !next.isEmpty();
    }
}
