package io.muster.match.rating;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The ranks of one match, from the time that they are read until all its ratings are stored. */
final class MatchResult
{
    /** The number of its last row. */
    final long seq;
    /** Rises with each result, also across a restore of the masters; valid if an account has played. */
    final long id;
    final long queue;
    final List<RankedPlayer> players;
    /** The later results that wait for this one, once for each player that they share with it. */
    final List<MatchResult> followers = new ArrayList<>();
    /** The number of its entries in the followers of earlier results. */
    int blockers;
    /** The new ratings of its visitors; null until the result is applied. */
    Map<Long, Rating> visitorRatings;

    /**
     * A player of a result.
     *
     * @param key        of its account or its name in the queue.
     * @param clientTag  tells visitors with one name apart.
     * @param accountId  0 for a visitor.
     * @param isReplaced true if a later player of the result has its seat.
     * @param hasOwnRank true if it has left, and its rank counts instead of that of its team.
     * @param hasLeftTeam true if it has left its team behind. It shares a loss, and no gain.
     */
    record RankedPlayer(
        long key, int clientTag, long accountId, int team, int rank, boolean isReplaced, boolean hasOwnRank,
        boolean hasLeftTeam)
    {
        boolean isVisitor()
        {
            return accountId == 0;
        }
    }

    MatchResult(final long seq, final long id, final long queue, final List<RankedPlayer> players)
    {
        this.seq = seq;
        this.id = id;
        this.queue = queue;
        this.players = List.copyOf(players);
    }

    /**
     * Returns the new rating of each player.
     * <p>
     * The strength of a team is the sum of its ratings, so a team must not count both a player and its replacement. The
     * last players of all seats are rated as one match. Each player that was replaced is rated in a match of its own,
     * in which it stands in for the newest player of its team.
     */
    Map<RankedPlayer, Rating> rate(final Function<RankedPlayer, Rating> ratingOf, final WengLin teamSystem)
    {
        final List<RankedPlayer> last = players.stream().filter((player) -> !player.isReplaced).toList();
        final Map<RankedPlayer, Rating> ratings = rate(last, null, ratingOf, teamSystem);
        for (final RankedPlayer player : players)
        {
            if (player.isReplaced || player.hasOwnRank)
            {
                final List<RankedPlayer> lineup = player.isReplaced ? withStandIn(last, player) : last;
                ratings.put(player, rate(lineup, player.hasOwnRank ? player : null, ratingOf, teamSystem).get(player));
            }
            if (player.hasLeftTeam && ratings.get(player).mean() > ratingOf.apply(player).mean())
            {
                ratings.put(player, ratingOf.apply(player));
            }
        }
        return ratings;
    }

    private static List<RankedPlayer> withStandIn(final List<RankedPlayer> last, final RankedPlayer standIn)
    {
        final List<RankedPlayer> lineup = new ArrayList<>(last);
        last.stream().filter((player) -> player.team == standIn.team).reduce((older, newer) -> newer)
            .ifPresent(lineup::remove);
        lineup.add(standIn);
        return lineup;
    }

    /**
     * Rates two players by Glicko-2, and more by Weng-Lin. In a match of one team every player is a side.
     *
     * @param decisive the player whose rank is that of its side, or null. Other sides have their best rank.
     */
    private static Map<RankedPlayer, Rating> rate(
        final List<RankedPlayer> lineup,
        final RankedPlayer decisive,
        final Function<RankedPlayer, Rating> ratingOf,
        final WengLin teamSystem)
    {
        final List<List<RankedPlayer>> teams = List.copyOf(lineup.stream()
            .collect(Collectors.groupingBy(RankedPlayer::team, TreeMap::new, Collectors.toList())).values());
        final List<List<RankedPlayer>> sides = teams.size() > 1 ? teams : lineup.stream().map(List::of).toList();
        final int[] ranks = sides.stream().mapToInt((side) -> decisive != null && side.contains(decisive) ?
            decisive.rank : side.stream().mapToInt(RankedPlayer::rank).min().orElseThrow()).toArray();
        final List<List<Rating>> before = sides.stream().map((side) -> side.stream().map(ratingOf).toList()).toList();
        final List<List<Rating>> after = lineup.size() < 2 ? before : lineup.size() == 2 ?
            List.of(duel(before, ranks, 0), duel(before, ranks, 1)) : teamSystem.update(before, ranks);

        final Map<RankedPlayer, Rating> ratings = new LinkedHashMap<>();
        for (int side = 0; side < sides.size(); side++)
        {
            for (int i = 0; i < sides.get(side).size(); i++)
            {
                ratings.put(sides.get(side).get(i), after.get(side).get(i));
            }
        }
        return ratings;
    }

    private static List<Rating> duel(final List<List<Rating>> sides, final int[] ranks, final int side)
    {
        return List.of(Glicko2.update(sides.get(side).get(0), sides.get(1 - side),
            (Integer.compare(ranks[1 - side], ranks[side]) + 1) / 2.0));
    }
}
