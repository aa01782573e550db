package io.muster.match.pool;

import io.muster.match.rule.Algorithm;
import io.muster.match.rule.Condition;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;

import java.util.Arrays;
import java.util.function.Predicate;

/** Brings the mean keys of teams closer together, by exchanging tickets of equal size. */
final class TeamBalancer
{
    /** Means that differ by this share of the key's scale give chances of 50.3 to 49.7. */
    private static final double NEGLIGIBLE = 0.005;
    private static final int SWEEPS_MAX = 4;

    private final Algorithm algorithm;
    private final double[] means;

    TeamBalancer(final RuleSet rules)
    {
        algorithm = rules.algorithm;
        means = new double[rules.shape.teams().size()];
    }

    /**
     * @param isAllowed tests the lineup after each exchange that its roles allow.
     * @param isExact true to go on even if the difference is negligible.
     */
    void balance(final Lineup lineup, final Roles roles, final int stage, final Predicate<Lineup> isAllowed,
        final boolean isExact)
    {
        if (algorithm.key() == null || lineup.count() <= means.length || lineup.isBackfill())
        {
            return;
        }
        Arrays.fill(means, 0);
        for (int i = 0; i < lineup.count(); i++)
        {
            means[lineup.teamOf(i)] += lineup.ticket(i).key * lineup.ticket(i).players / lineup.size(lineup.teamOf(i));
        }
        // A key whose values are small for its scale, such as a skill from 0 to 1, is its own scale.
        final double negligible = isExact ? 0 : NEGLIGIBLE * Math.min(algorithm.keyScale(), Math.abs(means[0]));
        boolean isImproved = true;
        for (int sweep = 0; sweep < SWEEPS_MAX && isImproved; sweep++)
        {
            isImproved = false;
            for (int one = 1; one < lineup.count(); one++)
            {
                for (int other = 0; other < one; other++)
                {
                    isImproved |= Math.abs(means[lineup.teamOf(one)] - means[lineup.teamOf(other)]) > negligible &&
                        exchange(lineup, one, other, roles, stage, isAllowed);
                }
            }
        }
    }

    private boolean exchange(final Lineup lineup, final int one, final int other, final Roles roles, final int stage,
        final Predicate<Lineup> isAllowed)
    {
        final int team = lineup.teamOf(one);
        final int otherTeam = lineup.teamOf(other);
        final double gain = (lineup.ticket(other).key - lineup.ticket(one).key) * lineup.ticket(one).players;
        final double mean = means[team] + gain / lineup.size(team);
        final double otherMean = means[otherTeam] - gain / lineup.size(otherTeam);
        if (lineup.ticket(one).players != lineup.ticket(other).players ||
            Math.abs(mean - otherMean) >= Math.abs(means[team] - means[otherTeam]) - Condition.TOLERANCE ||
            !roles.allowExchange(lineup, one, other, stage))
        {
            return false;
        }
        lineup.swap(one, other);
        if (!isAllowed.test(lineup))
        {
            lineup.swap(one, other);
            return false;
        }
        means[team] = mean;
        means[otherTeam] = otherMean;
        return true;
    }
}
