package io.muster.match.pool;

import io.muster.match.rule.Latency;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;

/**
 * Rates a match from 0 to 1, as the product of three shares. Fairness is 1 if the strongest and the weakest team have
 * equal chances. Tightness is 1 if all keys are equal. The third is the share of players within the first limit of the
 * latency.
 */
public final class MatchQuality
{
    private static final double LN_10 = Math.log(10);

    private MatchQuality()
    {
    }

    public static double of(final RuleSet rules, final Lineup match)
    {
        double weakest = Double.POSITIVE_INFINITY;
        double strongest = Double.NEGATIVE_INFINITY;
        double low = weakest;
        double high = strongest;
        for (int team = 0; team < match.teamCount(); team++)
        {
            double sum = 0;
            for (int i = 0; i < match.size(team); i++)
            {
                final double key = match.member(team, i).ticket.key;
                sum += key;
                low = Math.min(low, key);
                high = Math.max(high, key);
            }
            if (match.size(team) > 0)
            {
                weakest = Math.min(weakest, sum / match.size(team));
                strongest = Math.max(strongest, sum / match.size(team));
            }
        }
        final double spread = (high - low) / rules.algorithm.keyScale();
        final double fairness = 2 / (1 + Math.exp(LN_10 * (strongest - weakest) / rules.algorithm.keyScale()));
        return fairness * Math.exp(-spread * spread / 2) * (rules.latency() == null ? 1 :
            shareOfFastPlayers(rules, match));
    }

    private static double shareOfFastPlayers(final RuleSet rules, final Lineup match)
    {
        final Latency latency = rules.latency();
        final double region = rules.bestRegion(match);
        double fast = 0;
        for (int i = 0; i < match.count(); i++)
        {
            for (Member member = match.ticket(i).first; member != null; member = member.next)
            {
                fast += member.lookUp(latency.slot(), region) <= latency.max().at(0) ? 1 : 0;
            }
        }
        return fast / match.players();
    }
}
