package io.muster.match.rating;

import org.apache.commons.numbers.gamma.Erfc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The rating system for teams and for more than two sides, after Weng and Lin, "A Bayesian Approximation Method for
 * Online Ranking" (2011).
 *
 * @param beta the standard deviation of a performance.
 * @param tau the deviation that is added before each game.
 */
public record WengLin(RankingModel model, double beta, double tau)
{
    private static final double KAPPA = 1e-4;
    /** The draw margin of Thurstone-Mosteller as a share of beta: 0.1 at the paper's 25/6. */
    private static final double MARGIN = 0.024;
    /** Beyond it the normal distribution is too small for a quotient. */
    private static final double LEAD_MAX = 30;

    /** Algorithms 4, 1 and 3 of the paper. */
    public enum RankingModel
    {
        PLACKETT_LUCE, BRADLEY_TERRY, THURSTONE_MOSTELLER
    }

    private record RankedTeam(double mean, double variance, int rank)
    {
    }

    /** The paper's omega and delta: the change of a team's mean, and the share of its variance that is removed. */
    private record Change(double gain, double certainty)
    {
        static Change of(final RankedTeam side, final double scale, final double gain, final double certainty)
        {
            return new Change(side.variance / scale * gain,
                StrictMath.pow(Math.sqrt(side.variance) / scale, 3) * certainty);
        }

        Change plus(final Change other)
        {
            return new Change(gain + other.gain, certainty + other.certainty);
        }
    }

    /** Returns the paper's parameters on the scale of Glicko, which is 60 times as large. */
    public static WengLin of(final RankingModel model)
    {
        return new WengLin(model, 250, 5);
    }

    /**
     * Returns the ratings after a game of at least two teams.
     *
     * @param ranks for each team; lower is better.
     */
    public List<List<Rating>> update(final List<List<Rating>> teams, final int... ranks)
    {
        final List<RankedTeam> sides = IntStream.range(0, ranks.length)
            .mapToObj((i) -> new RankedTeam(teams.get(i).stream().mapToDouble(Rating::mean).sum(),
            teams.get(i).stream().mapToDouble(this::varianceOf).sum(), ranks[i])).toList();
        final List<Change> changes = model == RankingModel.PLACKETT_LUCE ? byRanking(sides) :
            sides.stream().map((side) -> byPairs(side, sides)).toList();
        return IntStream.range(0, ranks.length).mapToObj((i) ->
            teams.get(i).stream().map((player) -> update(player, sides.get(i), changes.get(i))).toList()).toList();
    }

    private Rating update(final Rating player, final RankedTeam side, final Change change)
    {
        final double share = varianceOf(player) / side.variance;
        return new Rating(player.mean() + share * change.gain,
            Math.sqrt(varianceOf(player) * Math.max(1 - share * change.certainty, KAPPA)), player.volatility());
    }

    private double varianceOf(final Rating player)
    {
        return Glicko2.square(player.deviation()) + tau * tau;
    }

    private List<Change> byRanking(final List<RankedTeam> sides)
    {
        final double scale = Math.sqrt(sides.stream().mapToDouble((side) -> side.variance + beta * beta).sum());
        final double top = sides.stream().mapToDouble(RankedTeam::mean).max().orElseThrow();
        final double[] strengths = sides.stream().mapToDouble((side) -> StrictMath.exp((side.mean - top) / scale))
            .toArray();
        final List<Change> changes = new ArrayList<>(Collections.nCopies(sides.size(), new Change(0, 0)));
        for (final RankedTeam winner : sides)
        {
            final int[] field = IntStream.range(0, sides.size()).filter((i) -> sides.get(i).rank >= winner.rank)
                .toArray();
            final double sum = Arrays.stream(field).mapToDouble((i) -> strengths[i]).sum();
            final long tied = sides.stream().filter((side) -> side.rank == winner.rank).count();
            for (final int i : field)
            {
                final double chance = strengths[i] / sum;
                final double won = sides.get(i) == winner ? 1 : 0;
                changes.set(i, changes.get(i)
                    .plus(Change.of(sides.get(i), scale, (won - chance) / tied, chance * (1 - chance) / tied)));
            }
        }
        return changes;
    }

    private Change byPairs(final RankedTeam side, final List<RankedTeam> sides)
    {
        return sides.stream().filter((other) -> other != side).map((other) -> against(side, other)).reduce(Change::plus)
            .orElseThrow();
    }

    private Change against(final RankedTeam side, final RankedTeam other)
    {
        final double scale = Math.sqrt(side.variance + other.variance + 2 * beta * beta);
        final double lead = Math.max(-LEAD_MAX, Math.min(LEAD_MAX, (side.mean - other.mean) / scale));
        final int outcome = Integer.compare(other.rank, side.rank);
        final double margin = MARGIN * beta / scale;
        if (model == RankingModel.BRADLEY_TERRY)
        {
            final double chance = 1 / (1 + StrictMath.exp(-lead));
            return Change.of(side, scale, (outcome + 1) / 2.0 - chance, chance * (1 - chance));
        }
        if (outcome != 0)
        {
            final double excess = outcome * lead - margin;
            final double shift = density(excess) / cumulative(excess);
            return Change.of(side, scale, outcome * shift, shift * (shift + excess));
        }
        final double high = margin - Math.abs(lead);
        final double low = -margin - Math.abs(lead);
        final double drawChance = cumulative(high) - cumulative(low);
        final double shift = (density(low) - density(high)) / drawChance;
        return Change.of(side, scale, Math.signum(lead) * shift,
            shift * shift + (high * density(high) - low * density(low)) / drawChance);
    }

    private static double density(final double x)
    {
        return StrictMath.exp(-x * x / 2) / Math.sqrt(2 * Math.PI);
    }

    private static double cumulative(final double x)
    {
        return Erfc.value(-x / Math.sqrt(2)) / 2;
    }
}
