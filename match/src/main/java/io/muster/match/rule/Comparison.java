package io.muster.match.rule;

import io.muster.match.expression.Expression;
import io.muster.match.expression.Expression.Trend;
import io.muster.match.expression.Values;
import io.muster.match.ticket.Lineup;

import java.util.List;
import java.util.stream.Collectors;

/** The rule type {@code comparison} with a reference value. */
public record Comparison(List<Expression> measurements, Operator operator, Expression reference) implements Condition
{
    /** An operation, by the orders of two values that satisfy it. */
    public record Operator(String symbol, boolean allowsLess, boolean allowsEqual, boolean allowsGreater)
    {
        public static Operator of(final String symbol)
        {
            final boolean isNot = symbol.equals("!=");
            return new Operator(symbol, isNot || symbol.startsWith("<"), !isNot && symbol.endsWith("="),
                isNot || symbol.startsWith(">"));
        }

        /** True if any difference in an interval satisfies it. */
        public boolean allows(final double lowest, final double highest)
        {
            return allowsLess && lowest < -TOLERANCE || allowsGreater && highest > TOLERANCE ||
                allowsEqual && lowest <= TOLERANCE && highest >= -TOLERANCE;
        }
    }

    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        final Trend referenceTrend = isComplete ? Trend.FIXED : reference.trend();
        for (int m = 0; m < measurements.size(); m++)
        {
            final Trend trend = isComplete ? Trend.FIXED : measurements.get(m).trend();
            if (trend == Trend.ANY || referenceTrend == Trend.ANY || trend == referenceTrend && trend != Trend.FIXED)
            {
                continue;
            }
            final Values values = measurements.get(m).evaluate(lineup, stage);
            final Values references = reference.evaluate(lineup, stage);
            for (int i = 0; i < values.count(); i++)
            {
                for (int r = 0; r < references.count(); r++)
                {
                    if (!operator.allows(trend.lowest(values.get(i)) - referenceTrend.highest(references.get(r)),
                        trend.highest(values.get(i)) - referenceTrend.lowest(references.get(r))))
                    {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        if (reference.type() == Expression.ItemType.STRING)
        {
            return (test(lineup, stage, true) ? "all" : "not all") + " strings are " + operator.symbol +
                " the reference";
        }
        return measurements.stream().map((it) -> it.evaluate(lineup, stage).toString()).collect(
            Collectors.joining("; ")) + ", allowed " + operator.symbol + " " + reference.evaluate(lineup, stage);
    }
}
