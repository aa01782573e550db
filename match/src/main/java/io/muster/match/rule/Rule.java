package io.muster.match.rule;

import io.muster.match.expression.Limit;
import io.muster.match.ticket.Lineup;

import java.util.stream.Stream;

/**
 * A named condition.
 *
 * @param enabled 0 at the ages at which the rule is optional.
 */
public record Rule(String name, Condition condition, Limit enabled)
{
    public boolean isEnabled(final int stage)
    {
        return enabled.at(stage) != 0;
    }

    /** Returns the rules that a compound is made of, at any depth, or else this rule. */
    public Stream<Rule> leaves()
    {
        return condition instanceof Compound compound ? compound.parts().stream().flatMap(Rule::leaves) :
            Stream.of(this);
    }

    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        return !isEnabled(stage) || condition.test(lineup, stage, isComplete);
    }
}
