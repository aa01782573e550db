package io.muster.world.leaderboard;

import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.codecs.world.Owners;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The final ranks of a closed season that has parked scores. The entries of the accounts with parked scores are
 * computed in memory, and the other entries are read from the master page by page. Both sources are final, so each
 * attempt finds the same ranks. One step runs at a time.
 */
final class MergedSeason
{
    private final Map<Long, ScoreEntry> parkedByAccount = new HashMap<>();
    private final Deque<ScoreEntry> ofMaster = new ArrayDeque<>();
    private final Queue<ScoreEntry> ofParked;
    private final Comparator<ScoreEntry> order;
    private final RankQueries ranks;
    private final Leaderboard board;
    private final int season;

    /** The place in the master's entries; null behind the last entry. */
    private ScoreCursor cursor;
    private int total;
    private int lastRank;

    MergedSeason(final RankQueries ranks, final Leaderboard board, final ClosedSeason closed)
    {
        this.ranks = ranks;
        this.board = board;
        season = closed.season();
        total = closed.total();
        cursor = ScoreCursor.first(season);
        order = Comparator.<ScoreEntry>comparingLong((it) -> signOf(board.order()) * it.value())
            .thenComparingLong((it) -> signOf(board.subOrder()) * it.subValue())
            .thenComparingLong(ScoreEntry::sequence).thenComparingLong(ScoreEntry::accountId);
        ofParked = new PriorityQueue<>(order);
    }

    private static long signOf(final ScoreOrder order)
    {
        return order == ScoreOrder.DESCENDING ? -1 : 1;
    }

    /** Reads the parked scores above a number, and combines them with the master's entries of the same accounts. */
    CompletableFuture<MergedSeason> load(final ParkedScores parked, final long restored)
    {
        return parked.forEach(Owners.ofBoard(board.archiveId(), season), restored, this::add).thenCompose((ignored) ->
        {
            final Deque<Long> unread = new ArrayDeque<>(parkedByAccount.keySet());
            total += unread.size();
            return AsyncLoop.run(() -> addEntriesOfSome(unread));
        }).thenApply((ignored) ->
        {
            ofParked.addAll(parkedByAccount.values());
            return this;
        });
    }

    private CompletableFuture<Boolean> addEntriesOfSome(final Deque<Long> unread)
    {
        final List<Long> accounts = Stream.generate(unread::remove)
            .limit(Math.min(unread.size(), LeaderboardLimits.FOUND_ENTRIES_MAX)).toList();
        return read(new RankQueries.ScoreSelection(LeaderboardView.FRIENDS, 0, accounts, 0)).thenApply((page) ->
        {
            page.entries().forEach(this::add);
            total -= page.entries().size();
            return !unread.isEmpty();
        });
    }

    private void add(final ScoreEntry score)
    {
        parkedByAccount.merge(score.accountId(), score, this::combine);
    }

    /** As in the master, a score that takes a sum out of its range does not count. */
    private ScoreEntry combine(final ScoreEntry one, final ScoreEntry other)
    {
        final ScoreEntry later = one.sequence() > other.sequence() ? one : other;
        final long value = one.value() + other.value();
        final long subValue = (long)one.subValue() + other.subValue();
        return switch (board.operator())
        {
            case BEST -> order.compare(one, other) < 0 ? one : other;
            case LAST -> later;
            default -> LeaderboardLimits.isValue(value) && subValue == (int)subValue ?
                later.with(0, value, (int)subValue) : later == one ? other : one;
        };
    }

    /** Returns the number of all entries. */
    int total()
    {
        return total;
    }

    /** Returns the block of entries behind a rank, which is not below the last rank that was returned. */
    CompletableFuture<List<ScoreEntry>> blockAfter(final int rank)
    {
        final List<ScoreEntry> block = new ArrayList<>();
        return AsyncLoop.run(() -> ofMaster.isEmpty() && cursor != null ?
            readPage() : CompletableFuture.completedFuture(takeNext(rank, block))).thenApply((ignored) -> block);
    }

    private CompletableFuture<Boolean> readPage()
    {
        return read(RankQueries.ScoreSelection.TOP).thenApply((page) ->
        {
            page.entries().stream().filter((it) -> !parkedByAccount.containsKey(it.accountId())).forEach(ofMaster::add);
            cursor = page.hasMore() ? ScoreCursor.parse(season, page.next()) : null;
            return true;
        });
    }

    /** @return false if the block is complete. */
    private boolean takeNext(final int afterRank, final List<ScoreEntry> block)
    {
        final boolean isParked =
            ofMaster.isEmpty() || !ofParked.isEmpty() && order.compare(ofParked.peek(), ofMaster.peek()) < 0;
        final ScoreEntry next = isParked ? ofParked.poll() : ofMaster.poll();
        if (next != null && ++lastRank > afterRank)
        {
            block.add(next.with(lastRank, next.value(), next.subValue()));
        }
        return next != null && block.size() < SeasonArchive.BLOCK_ENTRIES;
    }

    private CompletableFuture<ScorePage> read(final RankQueries.ScoreSelection selection)
    {
        return ranks.scores(Keyword.of(board.name()), selection, cursor, LeaderboardLimits.FOUND_ENTRIES_MAX);
    }
}
