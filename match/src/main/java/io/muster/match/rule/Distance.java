package io.muster.match.rule;

import io.muster.match.expression.Aggregate;
import io.muster.match.expression.Aggregate.AggregateFunction;
import io.muster.match.expression.Expression;
import io.muster.match.expression.Expression.Trend;
import io.muster.match.expression.Limit;
import io.muster.match.expression.Values;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.Lineup;

import java.util.List;

/** The rule type {@code distance}: each measured number is within limits of the reference. */
public record Distance(List<Expression> measurements, Expression reference, Limit min, Limit max) implements Condition
{
    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        for (int m = 0; m < measurements.size(); m++)
        {
            if (!(isComplete ? holds(measurements.get(m), lineup, stage) : mayHold(measurements.get(m), lineup, stage)))
            {
                return false;
            }
        }
        return true;
    }

    private boolean holds(final Expression measurement, final Lineup lineup, final int stage)
    {
        final Values values = measurement.evaluate(lineup, stage);
        final Values references = reference.evaluate(lineup, stage);
        for (int i = 0; i < values.count(); i++)
        {
            for (int r = 0; r < references.count(); r++)
            {
                final double distance = Math.abs(values.get(i) - references.get(r));
                if (distance > max.at(stage) + TOLERANCE || distance < min.at(stage) - TOLERANCE)
                {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean mayHold(final Expression measurement, final Lineup lineup, final int stage)
    {
        final Trend trend = measurement.trend();
        if (trend == Trend.ANY)
        {
            return true;
        }
        // The reference must end up in the interval that is near enough to all values.
        double low = Double.NEGATIVE_INFINITY;
        double high = Double.POSITIVE_INFINITY;
        final Values values = measurement.evaluate(lineup, stage);
        for (int i = 0; i < values.count(); i++)
        {
            low = Math.max(low, trend.lowest(values.get(i)) - max.at(stage) - TOLERANCE);
            high = Math.min(high, trend.highest(values.get(i)) + max.at(stage) + TOLERANCE);
        }
        final Values references = reference.evaluate(lineup, stage);
        for (int r = 0; r < references.count(); r++)
        {
            if (Math.max(low, reference.trend().lowest(references.get(r))) > Math.min(high,
                reference.trend().highest(references.get(r))))
            {
                return false;
            }
        }
        return true;
    }

    @Override
    public double reach(final Attribute attribute, final int stage)
    {
        final Expression measurement = measurements.get(0);
        if (!measurement.path().covers(attribute) || reference.path() != null && !reference.path().covers(attribute))
        {
            return Double.POSITIVE_INFINITY;
        }
        return isSpread(measurement, reference) || isSpread(reference, measurement) ? max.at(stage) :
            measurement.trend() == Trend.FIXED ? 2 * max.at(stage) : Double.POSITIVE_INFINITY;
    }

    private static boolean isSpread(final Expression high, final Expression low)
    {
        return high instanceof Aggregate one && one.isOfAllPlayers(AggregateFunction.MAX) &&
            low instanceof Aggregate other && other.isOfAllPlayers(AggregateFunction.MIN);
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        final Values distances = new Values();
        final Values references = reference.evaluate(lineup, stage);
        for (final Expression measurement : measurements)
        {
            final Values values = measurement.evaluate(lineup, stage);
            for (int i = 0; i < values.count(); i++)
            {
                for (int r = 0; r < references.count(); r++)
                {
                    distances.add((float)Math.abs(values.get(i) - references.get(r)));
                }
            }
        }
        return "distance " + distances + " from " + references + ", " + Condition.allowed(min.at(stage), max.at(stage));
    }
}
