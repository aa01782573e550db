package io.muster.match.rating;

/**
 * The estimated skill of a player, on the scale of Glicko.
 *
 * @param deviation the standard deviation of the estimate.
 * @param volatility the expected change of the skill; only Glicko-2 uses it.
 */
public record Rating(double mean, double deviation, double volatility)
{
    public static final Rating NEW_PLAYER = new Rating(1_500, 350, 0.06);
    private static final double PROVISIONAL_ABOVE = 110;

    /** True while too few games are known to trust the mean. */
    public boolean isProvisional()
    {
        return deviation > PROVISIONAL_ABOVE;
    }
}
