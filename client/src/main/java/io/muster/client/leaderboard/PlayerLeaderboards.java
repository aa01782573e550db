package io.muster.client.leaderboard;

import io.muster.codecs.LeaderboardView;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads leaderboards; only games and operators write scores. A page has 1 to 100 entries. A future fails with a
 * {@link io.muster.client.call.CallRefusedException}, such as LEADERBOARD_UNKNOWN. A visitor may read the list and the
 * top, and gets ACCOUNT_REQUIRED otherwise.
 */
public interface PlayerLeaderboards
{
    /** Returns the season that runs of each leaderboard. */
    CompletableFuture<List<LeaderboardSeason>> list();

    /**
     * Reads any page.
     *
     * @param season 0 for the one that runs.
     * @param cursor {@link LeaderboardPage#next} of the previous page, or empty.
     */
    CompletableFuture<LeaderboardPage> read(
        String board, int season, LeaderboardView view, String cursor, int entriesMax);

    /** Returns the best entries. */
    default CompletableFuture<LeaderboardPage> top(final String board, final int entriesMax)
    {
        return read(board, 0, LeaderboardView.TOP, "", entriesMax);
    }

    /** Returns the player's entry between its neighbours, or no entries if the player has none. */
    default CompletableFuture<LeaderboardPage> aroundMe(final String board, final int entriesMax)
    {
        return aroundMe(board, 0, entriesMax);
    }

    /** Returns the player's entry between its neighbours in a season, which may be closed. */
    default CompletableFuture<LeaderboardPage> aroundMe(final String board, final int season, final int entriesMax)
    {
        return read(board, season, LeaderboardView.AROUND, "", entriesMax);
    }

    /** Returns the best entries of the player and its friends. */
    default CompletableFuture<LeaderboardPage> amongFriends(final String board, final int entriesMax)
    {
        return read(board, 0, LeaderboardView.FRIENDS, "", entriesMax);
    }

    /** Returns the best entries of the members of the player's guild, or no entries without a guild. */
    default CompletableFuture<LeaderboardPage> inGuild(final String board, final int entriesMax)
    {
        return read(board, 0, LeaderboardView.GUILD, "", entriesMax);
    }

    /** Returns the player's entry, if it has one. */
    default CompletableFuture<Optional<LeaderboardEntry>> own(final String board)
    {
        return own(board, 0);
    }

    /** Returns the player's entry in a season, which may be closed. */
    default CompletableFuture<Optional<LeaderboardEntry>> own(final String board, final int season)
    {
        return aroundMe(board, season, 1).thenApply((page) -> page.entries().stream().findFirst());
    }
}
