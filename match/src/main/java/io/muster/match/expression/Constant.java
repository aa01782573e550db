package io.muster.match.expression;

import io.muster.codecs.match.TextHash;
import io.muster.match.expression.Expression.ItemType;
import io.muster.match.expression.Expression.Trend;
import io.muster.match.ticket.Lineup;

import java.util.List;

/** Constant numbers or strings. A number may have expansions. */
public final class Constant implements Expression
{
    private final Values result = new Values();
    private final Limit number;

    public Constant(final Limit number)
    {
        this.number = number;
    }

    public Constant(final List<String> texts)
    {
        number = null;
        texts.forEach((text) -> result.add(TextHash.of(text)));
        result.endGroup();
    }

    @Override
    public Values evaluate(final Lineup lineup, final int stage)
    {
        if (number != null)
        {
            result.clear().add(number.at(stage));
            result.endGroup();
        }
        return result;
    }

    @Override
    public ItemType type()
    {
        return number == null ? ItemType.STRING : ItemType.NUMBER;
    }

    @Override
    public int depth()
    {
        return result.count() > 1 ? 1 : 0;
    }

    @Override
    public Trend trend()
    {
        return Trend.FIXED;
    }

    @Override
    public PlayerPath path()
    {
        return null;
    }
}
