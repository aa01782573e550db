package io.muster.match.expression;

import io.muster.match.expression.Expression.ItemType;
import io.muster.match.expression.Expression.Trend;
import io.muster.match.ticket.Lineup;

import java.util.function.BooleanSupplier;

/**
 * A function of each group of another expression. An empty group has a count and a sum, and no other value, so nothing
 * is divided by zero.
 */
public final class Aggregate implements Expression
{
    /** The functions of the rule language. */
    public enum AggregateFunction
    {
        MIN, MAX, AVG, MEDIAN, SUM, COUNT, STDDEV, FLATTEN, SET_INTERSECTION
    }

    private final Values result = new Values();
    private final AggregateFunction function;
    private final Expression argument;
    private final BooleanSupplier hasNegativeNumbers;
    private final boolean isOfSinglePlayers;

    Aggregate(final AggregateFunction function, final Expression argument, final BooleanSupplier hasNegativeNumbers)
    {
        this.function = function;
        this.argument = argument;
        this.hasNegativeNumbers = hasNegativeNumbers;
        isOfSinglePlayers = argument instanceof PlayerPath && argument.hasSingleItems();
    }

    @Override
    public Values evaluate(final Lineup lineup, final int stage)
    {
        final Values items = argument.evaluate(lineup, stage);
        if (function == AggregateFunction.FLATTEN)
        {
            return items.flatten();
        }
        result.clear();
        if (intersectsGroups())
        {
            return sharedByGroups(items);
        }
        for (int group = 0; group < items.groups(); group++)
        {
            if (function == AggregateFunction.SET_INTERSECTION)
            {
                result.addAll(path().sharedBy(lineup, items, group));
                result.endGroup();
            }
            else if (items.to(group) > items.from(group) || function == AggregateFunction.COUNT ||
                function == AggregateFunction.SUM)
            {
                result.add(apply(items, group));
            }
        }
        return function == AggregateFunction.SET_INTERSECTION ? result : result.endGroup();
    }

    private boolean intersectsGroups()
    {
        return function == AggregateFunction.SET_INTERSECTION && argument.type() == ItemType.STRING;
    }

    /** Without a list for each team, the string of each player counts as a list of one. */
    private Values sharedByGroups(final Values items)
    {
        final int needed = argument instanceof PlayerPath players && !players.isNested() ? items.count() : 1;
        for (int i = 0; i < items.to(0); i++)
        {
            boolean isShared = !result.contains(items.get(i));
            for (int group = 0; isShared && group < items.groups(); group++)
            {
                isShared = items.occurrences(group, items.get(i)) >= needed;
            }
            if (isShared)
            {
                result.add(items.get(i));
            }
        }
        return result.endGroup();
    }

    private double apply(final Values items, final int group)
    {
        final int count = items.to(group) - items.from(group);
        return switch (function)
        {
            case COUNT -> count;
            case AVG -> reduce(items, group) / count;
            case MEDIAN -> median(items, group);
            case STDDEV -> Math.sqrt(squaredDistances(items, group, reduce(items, group) / count) / count);
            default -> count == 0 ? 0 : reduce(items, group);
        };
    }

    private double reduce(final Values items, final int group)
    {
        double value = items.get(items.from(group));
        for (int i = items.from(group) + 1; i < items.to(group); i++)
        {
            value = function == AggregateFunction.MIN ? Math.min(value, items.get(i)) :
                function == AggregateFunction.MAX ? Math.max(value, items.get(i)) : value + items.get(i);
        }
        return value;
    }

    private static double median(final Values items, final int group)
    {
        items.sort(group);
        final int ends = items.from(group) + items.to(group);
        return (items.get((ends - 1) / 2) + items.get(ends / 2)) / 2;
    }

    private static double squaredDistances(final Values items, final int group, final double mean)
    {
        double sum = 0;
        for (int i = items.from(group); i < items.to(group); i++)
        {
            sum += (items.get(i) - mean) * (items.get(i) - mean);
        }
        return sum;
    }

    public AggregateFunction function()
    {
        return function;
    }

    public Expression argument()
    {
        return argument;
    }

    /** True if it applies a function to the values of all selected players at once. */
    public boolean isOfAllPlayers(final AggregateFunction other)
    {
        return function == other && argument instanceof PlayerPath && depth() == 0;
    }

    @Override
    public ItemType type()
    {
        return function == AggregateFunction.FLATTEN ? argument.type() :
            function == AggregateFunction.SET_INTERSECTION ? ItemType.STRING : ItemType.NUMBER;
    }

    @Override
    public int depth()
    {
        return intersectsGroups() ? 1 :
            function == AggregateFunction.SET_INTERSECTION ? argument.depth() : Math.max(0, argument.depth() - 1);
    }

    @Override
    public Trend trend()
    {
        if (argument.trend() != Trend.FIXED)
        {
            return Trend.ANY;
        }
        return switch (function)
        {
            case COUNT -> Trend.RISES;
            case SUM -> hasNegativeNumbers.getAsBoolean() ? Trend.ANY : Trend.RISES;
            case MIN -> isOfSinglePlayers ? Trend.FIXED : Trend.FALLS;
            case MAX -> isOfSinglePlayers ? Trend.FIXED : Trend.RISES;
            case AVG, MEDIAN -> isOfSinglePlayers ? Trend.FIXED : Trend.ANY;
            default -> Trend.ANY;
        };
    }

    @Override
    public PlayerPath path()
    {
        return argument.path();
    }

    @Override
    public boolean isSameAs(final Expression expression)
    {
        return expression instanceof Aggregate other && function == other.function && argument.isSameAs(other.argument);
    }
}
