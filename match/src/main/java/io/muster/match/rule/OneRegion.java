package io.muster.match.rule;

import io.muster.match.rule.Compound.Connective;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;

import java.util.List;
import java.util.stream.Stream;

/**
 * Requires that several latency rules hold in the same region, since a match is played in one. Each of them alone only
 * asks for some region. A latency rule inside {@code not} or {@code xor} keeps that meaning.
 *
 * @param rules the rules that are or contain latency rules.
 * @param latency any of these latency rules.
 */
public record OneRegion(List<Rule> rules, Latency latency) implements Condition
{
    /** Returns the latency rules in a rule that must hold in the region of the match. */
    public static Stream<Latency> latenciesOf(final Rule rule)
    {
        return rule.condition() instanceof Latency own ? Stream.of(own) :
            partsOf(rule).stream().flatMap(OneRegion::latenciesOf);
    }

    private static List<Rule> partsOf(final Rule rule)
    {
        return rule.condition() instanceof Compound compound &&
            (compound.connective() == Connective.AND || compound.connective() == Connective.OR) ? compound.parts() :
            List.of();
    }

    /** Holds too if one of the rules fails in every region, so that an explanation blames only that rule. */
    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        final Member first = lineup.ticket(0).first;
        for (int i = first.from(latency.slot()), to = first.to(latency.slot()); i < to; i += 2)
        {
            if (holding(rules, lineup, stage, first.values[i], isComplete) == rules.size())
            {
                return true;
            }
        }
        for (int i = 0; i < rules.size(); i++)
        {
            if (!rules.get(i).test(lineup, stage, isComplete))
            {
                return true;
            }
        }
        return false;
    }

    private static int holding(final List<Rule> rules, final Lineup lineup, final int stage, final double region,
        final boolean isComplete)
    {
        int holding = 0;
        for (int i = 0; i < rules.size(); i++)
        {
            holding += holdsIn(rules.get(i), lineup, stage, region, isComplete) ? 1 : 0;
        }
        return holding;
    }

    private static boolean holdsIn(final Rule rule, final Lineup lineup, final int stage, final double region,
        final boolean isComplete)
    {
        if (rule.isEnabled(stage) && rule.condition() instanceof Latency own)
        {
            return own.isAllowed(lineup, stage, region, isComplete);
        }
        final List<Rule> parts = partsOf(rule);
        return !rule.isEnabled(stage) || parts.isEmpty() ? rule.test(lineup, stage, isComplete) :
            ((Compound)rule.condition()).connective()
            .holds(holding(parts, lineup, stage, region, isComplete), parts.size());
    }

    /** Returns the region with the lowest latency for its slowest player in which all rules hold, or NaN. */
    double bestRegion(final Lineup lineup, final int stage)
    {
        final Member first = lineup.ticket(0).first;
        double best = Double.NaN;
        double bestMs = Double.POSITIVE_INFINITY;
        for (int i = first.from(latency.slot()), to = first.to(latency.slot()); i < to; i += 2)
        {
            final double slowestMs = latency.slowestMs(lineup, first.values[i]);
            if (slowestMs < bestMs && holding(rules, lineup, stage, first.values[i], true) == rules.size())
            {
                best = first.values[i];
                bestMs = slowestMs;
            }
        }
        return best;
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        return test(lineup, stage, true) ? "the latency rules agree on a region" :
            "the latency rules hold only in different regions";
    }
}
