package io.muster.match.expression;

import io.muster.match.ticket.Lineup;

/** A compiled property expression. */
public interface Expression
{
    /** The type of the items of a result. The item of a list names its player. */
    enum ItemType
    {
        NUMBER, STRING, STRING_LIST, PLAYER
    }

    /**
     * The way in which an item can change when players are added. With it a search rejects a lineup before it is
     * complete.
     */
    enum Trend
    {
        FIXED, RISES, FALLS, ANY;

        public double lowest(final double item)
        {
            return this == FIXED || this == RISES ? item : Double.NEGATIVE_INFINITY;
        }

        public double highest(final double item)
        {
            return this == FIXED || this == FALLS ? item : Double.POSITIVE_INFINITY;
        }
    }

    /** Returns the result, which is valid until the next call. */
    Values evaluate(Lineup lineup, int stage);

    ItemType type();

    /** Returns 0 for one item, 1 for a list, and 2 for a list of lists. */
    int depth();

    /** True if no list of the result can have more than one item. */
    default boolean hasSingleItems()
    {
        return depth() == 0;
    }

    Trend trend();

    /** Returns the players that it reads, or null for a constant. */
    PlayerPath path();

    /** True if both always have the same result. */
    default boolean isSameAs(final Expression other)
    {
        return false;
    }
}
