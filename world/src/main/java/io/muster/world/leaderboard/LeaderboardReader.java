package io.muster.world.leaderboard;

import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.world.friend.FriendLists;
import io.muster.world.leaderboard.RankQueries.ScoreSelection;
import io.muster.world.link.ReadRefusal;
import io.muster.world.link.ReplicaQueries;
import io.muster.world.profile.Profile;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads leaderboards from the replicas and from the store, with the names of the players. A future fails with a
 * {@link ReadRefusal}, such as LEADERBOARD_UNKNOWN, SEASON_UNKNOWN, SCORE_CURSOR_INVALID or LIMIT_OUT_OF_RANGE.
 */
public final class LeaderboardReader
{
    private final RankQueries ranks;
    private final SeasonArchive archive;
    private final ClosedRanks closedRanks;
    private final FriendLists friends;
    private final Profiles profiles;
    private final boolean showsBanned;

    /** Creates a reader for players and web sites. */
    public LeaderboardReader(final ReplicaQueries queries, final Store store, final Profiles profiles)
    {
        this(queries, store, profiles, false);
    }

    LeaderboardReader(
        final ReplicaQueries queries,
        final Store store,
        final Profiles profiles,
        final boolean showsBanned)
    {
        ranks = new RankQueries(queries, true);
        archive = new SeasonArchive(store);
        closedRanks = new ClosedRanks(archive);
        friends = new FriendLists(store);
        this.profiles = profiles;
        this.showsBanned = showsBanned;
    }

    /** Returns all leaderboards in the order of their creation. */
    public CompletableFuture<List<Leaderboard>> list()
    {
        return ranks.boards(Keyword.NONE, 0);
    }

    public CompletableFuture<Leaderboard> board(final String name)
    {
        return keywordOf(name).thenCompose((board) -> ranks.boards(board, 0)).thenApply((found) -> found.get(0));
    }

    /** Returns the closed seasons that the store has, the latest first. */
    public CompletableFuture<List<ClosedSeason>> seasons(final String name)
    {
        return board(name).thenCompose((board) -> archive.seasons(board.archiveId()));
    }

    /** @param season 0 for the one that runs. @param cursor {@link ScorePage#next}, or empty for the first page. */
    public CompletableFuture<ScorePage> top(final String name, final int season, final String cursor, final int max)
    {
        return page(name, season, cursor, ScoreSelection.TOP, max);
    }

    /** Returns the entry of an account between its neighbours, or no entries if the account has none. */
    public CompletableFuture<ScorePage> around(
        final String name, final int season, final String cursor, final long accountId, final int max)
    {
        return read(name, season, cursor, LeaderboardView.AROUND, accountId, max);
    }

    /** Returns the entry of an account in a season, which may be closed. */
    public CompletableFuture<Optional<ScoreEntry>> entryOf(final String name, final int season, final long accountId)
    {
        return read(name, season, "", LeaderboardView.AROUND, accountId, 1)
            .thenApply((page) -> page.entries().stream().filter((it) -> it.accountId() == accountId).findFirst())
            .exceptionallyCompose((error) -> ReadRefusal.codeOf(error, RefusalCode.NONE) == RefusalCode.SEASON_UNKNOWN ?
                CompletableFuture.completedFuture(Optional.empty()) : CompletableFuture.failedFuture(error));
    }

    /** Reads a view for an account. */
    CompletableFuture<ScorePage> read(final String name, final int season, final String cursor,
        final LeaderboardView view, final long accountId, final int max)
    {
        if (view != LeaderboardView.FRIENDS)
        {
            final boolean isTop = view == LeaderboardView.AROUND && !cursor.isEmpty();
            return page(name, season, cursor,
                isTop ? ScoreSelection.TOP : new ScoreSelection(view, accountId, List.of(), (max - 1) / 2), max);
        }
        return friends.friendsOf(accountId).thenCompose((ids) -> page(name, season, cursor,
            new ScoreSelection(view, 0, Stream.concat(Stream.of(accountId), ids.stream()).toList(), 0), max));
    }

    private CompletableFuture<ScorePage> page(
        final String name, final int season, final String text, final ScoreSelection selection, final int max)
    {
        if (max < 1 || max > LeaderboardLimits.PAGE_ENTRIES_MAX)
        {
            return refused(RefusalCode.LIMIT_OUT_OF_RANGE);
        }
        return keywordOf(name).thenCompose((board) ->
        {
            final ScoreCursor cursor = ScoreCursor.parse(season, text);
            return ranked(board, selection, cursor, max).exceptionallyCompose((error) ->
                ReadRefusal.codeOf(error, RefusalCode.NONE) == RefusalCode.SEASON_UNKNOWN ?
                    stored(name, selection, cursor, max) : CompletableFuture.failedFuture(error));
        }).thenCompose(this::withNames);
    }

    /** Fills a page with several queries. An entry that moves between two of them is shown once. */
    private CompletableFuture<ScorePage> ranked(
        final long board, final ScoreSelection selection, final ScoreCursor cursor, final int max)
    {
        return ranks.scores(board, selection, cursor, max).thenCompose((page) ->
            !page.hasMore() || page.entries().size() == max ? CompletableFuture.completedFuture(page) :
                ranked(board, selection.view() == LeaderboardView.AROUND ? ScoreSelection.TOP : selection,
                    ScoreCursor.parse(0, page.next()), max - page.entries().size())
                    .thenApply((later) -> join(page, later)));
    }

    private static ScorePage join(final ScorePage page, final ScorePage later)
    {
        final Set<Long> shown = new HashSet<>();
        return page.with(Stream.concat(page.entries().stream(), later.entries().stream())
            .filter((entry) -> shown.add(entry.accountId())).toList(), later.hasMore());
    }

    private CompletableFuture<ScorePage> stored(
        final String name, final ScoreSelection selection, final ScoreCursor cursor, final int max)
    {
        return board(name).thenCompose((board) -> archive.seasons(board.archiveId()).thenCompose((seasons) ->
        {
            final ClosedSeason closed = seasons.stream().filter((it) -> it.season() == cursor.season()).findFirst()
                .orElseThrow(() -> new ReadRefusal(RefusalCode.SEASON_UNKNOWN));
            return switch (selection.view())
            {
                case AROUND -> closedRanks.ranksOf(board.archiveId(), closed, List.of(selection.accountId()))
                    .thenCompose((found) -> storedAfter(board, closed,
                        found.length == 0 ? closed.total() : Math.max(0, found[0] - 1 - selection.before()), max));
                case FRIENDS -> storedOf(board, closed, selection.accounts(), cursor.rank(), max);
                case GUILD -> ranks.guildMembers(selection.accountId(), 0)
                    .thenCompose((members) -> storedOf(board, closed, members, cursor.rank(), max));
                default -> storedAfter(board, closed, cursor.rank(), max);
            };
        }));
    }

    private CompletableFuture<ScorePage> storedAfter(
        final Leaderboard board, final ClosedSeason closed, final int rank, final int max)
    {
        return archive.entries(board.archiveId(), closed.season(), rank, max)
            .thenApply((entries) -> pageOf(board, closed, entries, rank + entries.size() < closed.total()));
    }

    private CompletableFuture<ScorePage> storedOf(
        final Leaderboard board, final ClosedSeason closed, final List<Long> accounts, final int rank, final int max)
    {
        return closedRanks.ranksOf(board.archiveId(), closed, accounts).thenCompose((found) ->
        {
            final int[] later = IntStream.of(found).filter((it) -> it > rank).toArray();
            final List<ScoreEntry> entries = new ArrayList<>();
            return AsyncLoop.run(() -> entries.size() == Math.min(max, later.length) ?
                CompletableFuture.completedFuture(false) :
                archive.entries(board.archiveId(), closed.season(), later[entries.size()] - 1, 1)
                    .thenApply(entries::addAll))
                .thenApply((ignored) -> pageOf(board, closed, entries, later.length > max));
        });
    }

    private static ScorePage pageOf(
        final Leaderboard board, final ClosedSeason closed, final List<ScoreEntry> entries, final boolean hasMore)
    {
        return new ScorePage(
            board.name(), closed.season(), closed.startsMs(), closed.endsMs(), closed.total(), entries, "")
            .with(entries, hasMore);
    }

    /** The ranks of a closed season are final. So a deleted account loses its name, and a banned one leaves a gap. */
    private CompletableFuture<ScorePage> withNames(final ScorePage page)
    {
        return profiles.byIds(page.entries().stream().map(ScoreEntry::accountId).toList()).thenApply((found) ->
        {
            final List<ScoreEntry> shown = new ArrayList<>();
            for (final ScoreEntry entry : page.entries())
            {
                final Profile profile = found.get(entry.accountId());
                if (profile == null || !profile.isBanned() || showsBanned)
                {
                    shown.add(profile == null ? entry : entry.withName(profile.name()));
                }
            }

            return new ScorePage(
                page.board(), page.season(), page.startsMs(), page.endsMs(), page.total(), shown, page.next());
        });
    }

    private static CompletableFuture<Long> keywordOf(final String name)
    {
        return Keyword.isKeyword(name) ?
            CompletableFuture.completedFuture(Keyword.of(name)) : refused(RefusalCode.LEADERBOARD_UNKNOWN);
    }

    private static <T> CompletableFuture<T> refused(final RefusalCode code)
    {
        return CompletableFuture.failedFuture(new ReadRefusal(code));
    }
}
