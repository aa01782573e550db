package io.muster.match.rating;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ResultsDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.match.rating.MatchResult.RankedPlayer;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ratings of visitors, by queue, and the order of all results. Each result is applied once, after the earlier
 * results of its players. So a result that waits for the store holds up only the later results of the same players.
 * <p>
 * Results are saved in the master's order. After a restart the node reads again from the first one that was waiting.
 */
public final class RatingBook
{
    /** Rows of results that are not saved yet. Beyond it the node reads no more, and the rows wait in the master. */
    static final int UNSAVED_ROWS_MAX = 65_536;

    private final VisitorRatings ratings = new VisitorRatings();
    private final List<RankedPlayer> rows = new ArrayList<>();
    private final ArrayDeque<MatchResult> unsaved = new ArrayDeque<>();
    /** For the key of each player, its last result that is not applied yet. */
    private final Long2ObjectHashMap<MatchResult> lastResults = new Long2ObjectHashMap<>();
    /** Results that wait for no other: those of visitors only, and those with an account. */
    private final ArrayDeque<MatchResult> readyOfVisitors = new ArrayDeque<>();
    private final ArrayDeque<MatchResult> readyOfAccounts = new ArrayDeque<>();
    private final RatingStore store;
    private final WengLin teamSystem;
    private long resultSeq;
    private long missed;
    private int unsavedRows;
    private int waiting;

    public RatingBook(final RatingStore store, final WengLin.RankingModel model)
    {
        this.store = store;
        teamSystem = WengLin.of(model);
        resultSeq = store.load(ratings.byKey);
    }

    /** Returns the rating of a visitor. */
    public Rating of(final long queue, final long ratingKey, final int clientTag)
    {
        return ratings.of(keyOf(queue, ratingKey), clientTag);
    }

    private static long keyOf(final long queue, final long ratingKey)
    {
        return TextHash.mix(queue) ^ ratingKey;
    }

    /** Returns the number of the last row that was read. */
    public long resultSeq()
    {
        return resultSeq;
    }

    /** Returns the number of rows that the master had dropped before this node read them. */
    public long missed()
    {
        return missed;
    }

    /** Returns the number of ratings of visitors. */
    public int count()
    {
        return ratings.byKey.size();
    }

    /** Returns the number of results that wait for the store. */
    public int waiting()
    {
        return waiting;
    }

    /** True if further rows are read. */
    public boolean hasRoom()
    {
        return unsavedRows < UNSAVED_ROWS_MAX;
    }

    /**
     * Reads the rows that follow the last one. A master that was restored from a backup has fewer rows, and numbers
     * the next ones again.
     */
    public void on(final ResultsDecoder event)
    {
        final long first = Math.min(event.latestSeq(), Math.max(resultSeq, event.oldestSeq() - 1));
        if (first < resultSeq)
        {
            savePosition(first);
        }
        if (first != resultSeq)
        {
            missed += Math.max(0, first - resultSeq);
            resultSeq = first;
            rows.clear();
        }

        long seq = event.firstSeq();
        for (final ResultsDecoder.RowsDecoder row : event.rows())
        {
            if (seq++ == resultSeq + 1 && hasRoom())
            {
                resultSeq++;
                read(row);
            }
        }
        applyAndSave();
    }

    /** Without it, a node that restarts before its next save would take the new rows for old ones. */
    private void savePosition(final long seq)
    {
        final MatchResult position = new MatchResult(seq, 0, 0, List.of());
        position.visitorRatings = Map.of();
        unsaved.add(position);
    }

    /** A row of feature level 4 has a negative accountId. */
    private void read(final ResultsDecoder.RowsDecoder row)
    {
        final long accountId = Math.max(0, row.accountId());
        rows.add(new RankedPlayer(
            keyOf(row.queue(), accountId == 0 ? row.ratingKey() : accountId), row.clientTag(), accountId, row.team(),
            row.rank(), row.isReplaced() == BooleanType.TRUE, row.hasOwnRank() == BooleanType.TRUE,
            row.hasLeftTeam() == BooleanType.TRUE));
        if (row.playersLeft() == 0)
        {
            if (rows.size() == row.players() && rows.size() > 1)
            {
                add(new MatchResult(resultSeq, row.resultId(), row.queue(), rows));
            }
            rows.clear();
        }
    }

    private void add(final MatchResult result)
    {
        unsaved.add(result);
        unsavedRows += result.players.size();
        waiting++;
        for (final RankedPlayer player : result.players)
        {
            final MatchResult earlier = lastResults.put(player.key(), result);
            if (earlier != null && earlier != result)
            {
                earlier.followers.add(result);
                result.blockers++;
            }
        }
        releaseIfFree(result);
    }

    private void releaseIfFree(final MatchResult result)
    {
        if (result.blockers == 0)
        {
            (result.players.stream().allMatch(RankedPlayer::isVisitor) ? readyOfVisitors : readyOfAccounts).add(result);
        }
    }

    private void applyAndSave()
    {
        for (MatchResult result = readyOfVisitors.poll(); result != null; result = readyOfVisitors.poll())
        {
            apply(result, rate(result, Map.of()));
        }
        while (!unsaved.isEmpty() && unsaved.peek().visitorRatings != null)
        {
            final MatchResult result = unsaved.poll();
            unsavedRows -= result.players.size();
            store.save(result.seq, result.visitorRatings);
        }
    }

    private void apply(final MatchResult result, final Map<RankedPlayer, Rating> after)
    {
        result.visitorRatings = new LinkedHashMap<>();
        after.forEach((player, rating) ->
        {
            lastResults.remove(player.key(), result);
            if (player.isVisitor())
            {
                ratings.change(player.key(), player.clientTag(), rating, result.visitorRatings);
            }
        });
        ratings.byKey.putAll(result.visitorRatings);
        waiting--;
        for (final MatchResult follower : result.followers)
        {
            follower.blockers--;
            releaseIfFree(follower);
        }
    }

    /** True if a result of an account is not applied yet. */
    boolean hasWaitingResult(final long queue, final long accountId)
    {
        return lastResults.containsKey(keyOf(queue, accountId));
    }

    /** Returns the next result with an account that may be applied, or null. {@link #onStored} must follow. */
    MatchResult takeResultOfAccounts()
    {
        return readyOfAccounts.poll();
    }

    /** Returns the ratings after a result. @param accounts the ratings of its accounts before it, by their ids. */
    Map<RankedPlayer, Rating> rate(final MatchResult result, final Map<Long, Rating> accounts)
    {
        return result.rate((player) -> player.isVisitor() ?
            ratings.of(player.key(), player.clientTag()) : accounts.get(player.accountId()), teamSystem);
    }

    /** Completes a result, whose ratings of accounts are in the store. */
    void onStored(final MatchResult result, final Map<RankedPlayer, Rating> after)
    {
        apply(result, after);
        applyAndSave();
    }
}
