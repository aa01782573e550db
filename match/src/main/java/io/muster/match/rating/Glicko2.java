package io.muster.match.rating;

import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * The rating system for two sides of one player, after Mark Glickman, "Example of the Glicko-2 system". StrictMath
 * gives the same result on every node.
 */
public final class Glicko2
{
    private static final double SCALE = 173.7178;
    private static final double TAU = 0.5;
    private static final double PRECISION = 1e-6;

    private Glicko2()
    {
    }

    /**
     * Returns the rating after one period with at least one game.
     *
     * @param scores for each opponent: 1 for a win, 0.5 for a draw, 0 for a loss.
     */
    public static Rating update(final Rating player, final List<Rating> opponents, final double... scores)
    {
        double information = 0;
        double surprise = 0;
        for (int i = 0; i < scores.length; i++)
        {
            final double weight = 1 / Math.sqrt(1 + 3 * square(opponents.get(i).deviation() / SCALE / Math.PI));
            final double expected =
                1 / (1 + StrictMath.exp(-weight * (player.mean() - opponents.get(i).mean()) / SCALE));
            information += square(weight) * expected * (1 - expected);
            surprise += weight * (scores[i] - expected);
        }
        final double variance = square(player.deviation() / SCALE);
        final double volatility = volatility(player.volatility(), variance + 1 / information,
            square(surprise / information));
        final double newVariance = 1 / (1 / (variance + square(volatility)) + information);
        return new Rating(player.mean() + SCALE * newVariance * surprise, SCALE * Math.sqrt(newVariance), volatility);
    }

    /** Solves step 5 of the paper by the Illinois method. */
    private static double volatility(final double before, final double variance, final double squaredGain)
    {
        final double start = StrictMath.log(square(before));
        final DoubleUnaryOperator f = (x) -> StrictMath.exp(x) * (squaredGain - variance - StrictMath.exp(x)) /
            (2 * square(variance + StrictMath.exp(x))) - (x - start) / square(TAU);
        double a = start;
        double b = squaredGain > variance ? StrictMath.log(squaredGain - variance) : start - TAU;
        while (squaredGain <= variance && f.applyAsDouble(b) < 0)
        {
            b -= TAU;
        }
        double atA = f.applyAsDouble(a);
        while (Math.abs(b - a) > PRECISION)
        {
            final double atB = f.applyAsDouble(b);
            final double c = a + (a - b) * atA / (atB - atA);
            final boolean isCrossed = f.applyAsDouble(c) * atB <= 0;
            a = isCrossed ? b : a;
            atA = isCrossed ? atB : atA / 2;
            b = c;
        }
        return StrictMath.exp(a / 2);
    }

    static double square(final double value)
    {
        return value * value;
    }
}
