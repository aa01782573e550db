package io.muster.match.expression;

import io.muster.match.expression.Expression.ItemType;
import io.muster.match.expression.Expression.Trend;
import io.muster.match.ticket.Lineup;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The values of several expressions or constants as one list. The list of a player contributes its strings. */
public final class ExpressionList implements Expression
{
    private final Values result = new Values();
    private final List<Expression> parts;
    private final Trend trend;
    private final PlayerPath path;

    /** @param given all numbers, or all strings and lists of strings. */
    public ExpressionList(final List<Expression> given)
    {
        parts = given.stream().map((it) -> it.type() == ItemType.STRING_LIST ? new ListContents(it.path(), false) : it)
            .toList();
        trend = parts.stream().allMatch((it) -> it.trend() == Trend.FIXED) ? Trend.FIXED : Trend.ANY;
        // A path without an attribute would make the list seem to depend only on the sizes of the teams.
        path = parts.stream().map(Expression::path).filter(Objects::nonNull)
            .min(Comparator.comparing((it) -> it.attribute() == null)).orElse(null);
    }

    @Override
    public Values evaluate(final Lineup lineup, final int stage)
    {
        result.clear();
        for (int i = 0; i < parts.size(); i++)
        {
            result.addAll(parts.get(i).evaluate(lineup, stage));
        }
        return result.endGroup();
    }

    @Override
    public ItemType type()
    {
        return parts.get(0).type();
    }

    @Override
    public int depth()
    {
        return 1;
    }

    @Override
    public Trend trend()
    {
        return trend;
    }

    @Override
    public PlayerPath path()
    {
        return path;
    }
}
