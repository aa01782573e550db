package io.muster.failover.simulation.leaderboard;

import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.game.Stage;
import io.muster.world.leaderboard.ScorePage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * No score counts twice, and a score is lost only together with all later scores of its instance, as when its game node
 * crashes. The n-th score of an account is 4 to the power of n, so each digit of a sum shows how often a score counts.
 */
final class ScoreOnce
{
    static final String NAME = "ScoreOnce";

    /** The digits that fit into a value. */
    private static final int SCORES_MAX = 26;
    private static final int DIGIT_BITS = 2;

    private final List<MadeScore> scores = new ArrayList<>();
    private final Map<Long, Integer> counts = new HashMap<>();

    private record MadeScore(Stage instance, long accountId, long value)
    {
    }

    /** Returns the value of the next score of an account, or 0 if the account has made all its scores. */
    long next(final Stage instance, final long accountId)
    {
        final int number = counts.merge(accountId, 1, Integer::sum) - 1;
        if (number >= SCORES_MAX)
        {
            return 0;
        }
        scores.add(new MadeScore(instance, accountId, 1L << DIGIT_BITS * number));
        return scores.get(scores.size() - 1).value;
    }

    /**
     * Checks the sums over all seasons.
     *
     * @param banned accounts that lose the seasons which end during their bans.
     * @return the number of lost scores.
     */
    int check(final List<ScorePage> seasons, final Set<Long> banned)
    {
        final Map<Long, Long> sums = new TreeMap<>();
        seasons.forEach((page) -> page.entries().forEach((it) -> sums.merge(it.accountId(), it.value(), Long::sum)));
        final List<MadeScore> lost = new ArrayList<>();
        for (final MadeScore score : scores)
        {
            if ((sums.getOrDefault(score.accountId, 0L) & score.value) == 0)
            {
                if (!banned.contains(score.accountId))
                {
                    lost.add(score);
                }
            }
            else
            {
                InvariantViolation.check(lost.stream().noneMatch((it) -> it.instance == score.instance), NAME,
                    "a score of the account " + score.accountId + " counts, and an earlier one of its game does not");
                sums.merge(score.accountId, -score.value, Long::sum);
            }
        }
        sums.forEach((accountId, rest) -> InvariantViolation.check(
            rest == 0, NAME, "the account " + accountId + " has " + rest + " points more than it has scored"));
        return lost.size();
    }
}
