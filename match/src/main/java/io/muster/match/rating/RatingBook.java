package io.muster.match.rating;

import io.muster.codecs.ResultsDecoder;
import io.muster.codecs.match.TextHash;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The ratings of all players, by queue. Each result is applied once, in the master's order: by Glicko-2 for two
 * players, and by Weng-Lin otherwise. In a match of one team every player is a side.
 */
public final class RatingBook
{
    private final Long2ObjectHashMap<Rating> ratings = new Long2ObjectHashMap<>();
    private final List<RankedPlayer> result = new ArrayList<>();
    private final RatingStore store;
    private final WengLin teamSystem;
    private long resultSeq;
    private long missed;

    private record RankedPlayer(long key, int team, int rank)
    {
    }

    public RatingBook(final RatingStore store, final WengLin.RankingModel model)
    {
        this.store = store;
        teamSystem = WengLin.of(model);
        resultSeq = store.load(ratings);
    }

    public Rating of(final long queue, final long ratingKey)
    {
        return ratings.getOrDefault(keyOf(queue, ratingKey), Rating.NEW_PLAYER);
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

    public int count()
    {
        return ratings.size();
    }

    /**
     * Applies the rows that follow the last one. A master that was restored from a backup has fewer rows, and numbers
     * the next ones again.
     */
    public void on(final ResultsDecoder event)
    {
        final long first = Math.min(event.latestSeq(), Math.max(resultSeq, event.oldestSeq() - 1));
        if (first != resultSeq)
        {
            missed += Math.max(0, first - resultSeq);
            resultSeq = first;
            result.clear();
        }
        long seq = event.firstSeq();
        for (final ResultsDecoder.RowsDecoder row : event.rows())
        {
            if (seq++ == resultSeq + 1)
            {
                resultSeq++;
                result.add(new RankedPlayer(keyOf(row.queue(), row.ratingKey()), row.team(), row.rank()));
                if (row.playersLeft() == 0)
                {
                    if (result.size() == row.players() && result.size() > 1)
                    {
                        rate();
                    }
                    result.clear();
                }
            }
        }
    }

    private void rate()
    {
        final List<List<RankedPlayer>> teams = List.copyOf(result.stream()
            .collect(Collectors.groupingBy(RankedPlayer::team, TreeMap::new, Collectors.toList())).values());
        final List<List<RankedPlayer>> sides = teams.size() > 1 ? teams : result.stream().map(List::of).toList();
        final int[] ranks =
            sides.stream().mapToInt((side) -> side.stream().mapToInt(RankedPlayer::rank).min().orElseThrow()).toArray();
        final List<List<Rating>> before = sides.stream().map(
            (side) -> side.stream().map((it) -> ratings.getOrDefault(it.key, Rating.NEW_PLAYER)).toList()).toList();
        final List<List<Rating>> after = result.size() == 2 ? List.of(duel(before, ranks, 0), duel(before, ranks, 1)) :
            teamSystem.update(before, ranks);
        final Map<Long, Rating> changed = new LinkedHashMap<>();
        for (int side = 0; side < sides.size(); side++)
        {
            for (int i = 0; i < sides.get(side).size(); i++)
            {
                changed.put(sides.get(side).get(i).key, after.get(side).get(i));
            }
        }
        ratings.putAll(changed);
        store.save(resultSeq, changed);
    }

    private static List<Rating> duel(final List<List<Rating>> sides, final int[] ranks, final int side)
    {
        return List.of(Glicko2.update(sides.get(side).get(0), sides.get(1 - side),
            (Integer.compare(ranks[1 - side], ranks[side]) + 1) / 2.0));
    }
}
