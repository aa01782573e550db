package io.muster.match.expression;

import io.muster.match.expression.Expression.ItemType;
import io.muster.match.expression.Expression.Trend;
import io.muster.match.ticket.Lineup;

/** The strings in the lists of some players, or the length of each player's list. */
public final class ListContents implements Expression
{
    private final Values result = new Values();
    private final PlayerPath lists;
    private final boolean isCount;

    ListContents(final PlayerPath lists, final boolean isCount)
    {
        this.lists = lists;
        this.isCount = isCount;
    }

    /** Returns the list of each player if an expression joins these lists, and otherwise the expression. */
    public static Expression separated(final Expression expression)
    {
        return expression instanceof ListContents contents && !contents.isCount ? contents.lists : expression;
    }

    /** True if it gives the lengths of the lists. */
    public boolean isCount()
    {
        return isCount;
    }

    @Override
    public Values evaluate(final Lineup lineup, final int stage)
    {
        result.clear();
        final Values items = lists.evaluate(lineup, stage);
        for (int group = 0; group < items.groups(); group++)
        {
            for (int i = items.from(group); i < items.to(group); i++)
            {
                final Values list = lists.listOf(lineup, items.get(i));
                if (isCount)
                {
                    result.add(list.count());
                }
                else
                {
                    result.addAll(list);
                }
            }
            result.endGroup();
        }
        return result;
    }

    @Override
    public ItemType type()
    {
        return isCount ? ItemType.NUMBER : ItemType.STRING;
    }

    @Override
    public int depth()
    {
        return lists.depth();
    }

    @Override
    public boolean hasSingleItems()
    {
        return isCount && lists.hasSingleItems();
    }

    @Override
    public Trend trend()
    {
        return Trend.FIXED;
    }

    @Override
    public PlayerPath path()
    {
        return lists;
    }

    @Override
    public boolean isSameAs(final Expression expression)
    {
        return expression instanceof ListContents other && isCount == other.isCount && lists.isSameAs(other.lists);
    }
}
