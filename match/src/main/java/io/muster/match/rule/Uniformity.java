package io.muster.match.rule;

import io.muster.match.expression.Expression;
import io.muster.match.expression.PlayerPath;
import io.muster.match.expression.Values;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.Lineup;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The rule type {@code comparison} without a reference value: all values are equal, or all differ. A list for each team
 * is tested by team.
 */
public final class Uniformity implements Condition
{
    private final Values joined = new Values();
    private final List<Expression> measurements;
    private final boolean isEqual;

    public Uniformity(final List<Expression> measurements, final boolean isEqual)
    {
        this.measurements = measurements;
        this.isEqual = isEqual;
    }

    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        joined.clear();
        for (int m = 0; m < measurements.size(); m++)
        {
            final Expression measurement = measurements.get(m);
            if (isComplete || measurement.trend() == Expression.Trend.FIXED)
            {
                final Values values = measurement.evaluate(lineup, stage);
                if (measurement.depth() == 2 && !test(values))
                {
                    return false;
                }
                for (int i = 0; i < values.count() && measurement.depth() < 2; i++)
                {
                    joined.add(values.get(i));
                }
            }
        }
        return test(joined.endGroup());
    }

    private boolean test(final Values values)
    {
        for (int group = 0; group < values.groups(); group++)
        {
            final int from = values.from(group);
            for (int i = from + 1; i < values.to(group); i++)
            {
                for (int other = from; other < (isEqual ? from + 1 : i); other++)
                {
                    if (Math.abs(values.get(i) - values.get(other)) <= TOLERANCE != isEqual)
                    {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    @Override
    public double reach(final Attribute attribute, final int stage)
    {
        return isEqual && measurements.stream().anyMatch((it) -> it instanceof PlayerPath players &&
            players.depth() == 1 && players.covers(attribute)) ? 0 : Double.POSITIVE_INFINITY;
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        return measurements.stream().map((it) -> it.evaluate(lineup, stage)).map((values) -> values.distinct() +
            " different among " + values.count() + " values").collect(Collectors.joining("; ")) +
            (isEqual ? ", all must be equal" : ", all must differ") +
            (measurements.stream().anyMatch((it) -> it.depth() == 2) ? " within each team" : "");
    }

    public List<Expression> measurements()
    {
        return measurements;
    }

    public boolean isEqual()
    {
        return isEqual;
    }
}
