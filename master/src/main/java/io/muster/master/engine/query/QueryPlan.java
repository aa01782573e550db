package io.muster.master.engine.query;

import io.muster.master.engine.index.BitmapIndex;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.Index;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.PackedPair;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.index.UniqueTextIndex;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.Table;

import java.util.stream.Collectors;

/**
 * The plan of a query: the index to use, the condition that this index already satisfies, and the expected number of
 * records to read. The plan with the fewest reads is chosen.
 */
public final class QueryPlan
{
    private final Table table;
    private AccessPath accessPath;
    private Index index;
    private int satisfied;
    private int tag;
    private Field ordered;
    private SortedIndex order;
    /** The index definition if the order is within values of other fields, or null; a condition on them; the values. */
    private IndexDefinition within;
    private int withinAt;
    private long withinValue;
    private long low;
    private long high;
    private long readsExpected;

    /** Creates a reusable plan for queries of one table. */
    public QueryPlan(final Table table)
    {
        this.table = table;
    }

    /** Returns the access path to the records. */
    public AccessPath accessPath()
    {
        return accessPath;
    }

    /** Returns the expected number of records to read, as estimated from the indexes. */
    public long readsExpected()
    {
        return readsExpected;
    }

    Index index()
    {
        return index;
    }

    /**
     * Returns the condition that need not be checked, or -1. Tags are always checked, because a query may have several.
     */
    int satisfied()
    {
        return accessPath == AccessPath.TAG ? -1 : satisfied;
    }

    int tag()
    {
        return tag;
    }

    /** Returns the key of a value in the index that is scanned. */
    long keyOf(final long value)
    {
        return within == null ? value : PackedPair.of(withinValue, value);
    }

    /** Returns the value of a key in the index that is scanned. */
    long valueOf(final long key)
    {
        return within == null ? key : PackedPair.second(key);
    }

    /** Returns the first key of an ordered scan. */
    long low()
    {
        return low;
    }

    /** Returns the last key of an ordered scan. */
    long high()
    {
        return high;
    }

    /** Describes the plan in one line, for operators. */
    public String explain(final Query query)
    {
        final StringBuilder text = new StringBuilder(table.definition().name()).append(": ").append(accessPath.words());
        if (satisfied >= 0 && accessPath != AccessPath.IN_ORDER)
        {
            text.append(' ').append(query.condition(satisfied).field.name());
        }
        else if (accessPath == AccessPath.IN_ORDER)
        {
            text.append(' ').append(query.order().name());
        }
        if (within != null)
        {
            text.append(" within ").append(
                within.within().stream().map(Field::name).collect(Collectors.joining(" and ")));
        }
        return text.append(", about ").append(readsExpected).append(" of ").append(table.slab().count())
            .append(" records read").toString();
    }

    /** Chooses the access path for a query. */
    QueryPlan make(final Query query)
    {
        accessPath = AccessPath.ALL;
        index = null;
        satisfied = -1;
        within = null;
        readsExpected = table.slab().count();
        order = orderOf(query);
        for (int i = 0; i < query.size(); i++)
        {
            if (!isScanCondition(query.condition(i)))
            {
                consider(query.condition(i), i);
            }
        }
        considerOrder(query);
        considerSlots(query);
        return this;
    }

    /** Returns the index for a scan in the requested order, preferably one within the values that conditions fix. */
    private SortedIndex orderOf(final Query query)
    {
        ordered = query.order();
        if (ordered == null)
        {
            return null;
        }
        for (int i = 0; i < table.indexDefinitions().size(); i++)
        {
            final IndexDefinition definition = table.indexDefinitions().get(i);
            if (definition.kind() == IndexDefinition.Kind.SORTED_WITHIN &&
                definition.field().equals(ordered) && hasFixedValues(definition, query))
            {
                within = definition;
                return (SortedIndex)table.index(i);
            }
        }
        final SortedIndex all = (SortedIndex)table.index(IndexDefinition.Kind.SORTED, ordered);
        return all != null ? all : nonzeroOrderOf(query);
    }

    /** Returns the index without zeros, if a condition excludes 0 as well. */
    private SortedIndex nonzeroOrderOf(final Query query)
    {
        final SortedIndex some = (SortedIndex)table.index(IndexDefinition.Kind.SORTED_NONZERO, ordered);
        final int bound = conditionOn(query, ordered);
        return some != null && bound >= 0 && some.covers(query.condition(bound).low, query.condition(bound).high) ?
            some : null;
    }

    /** True if conditions fix one value of each field that the order is within. */
    private boolean hasFixedValues(final IndexDefinition definition, final Query query)
    {
        int bits = 0;
        for (int i = 0; i < definition.within().size(); i++)
        {
            final Field part = definition.within().get(i);
            final int at = conditionOn(query, part);
            if (at < 0 || !isSingleValue(part, query.condition(at)))
            {
                return false;
            }
            withinAt = at;
            bits |= definition.withinBits(part, query.condition(at).low);
        }
        withinValue = bits;
        return true;
    }

    /** True if a condition allows exactly one value, which the field can have. */
    private static boolean isSingleValue(final Field field, final Query.Condition condition)
    {
        return condition.low == condition.high && field.canHold(condition.low);
    }

    /** True for conditions that limit the range of the ordered scan. They need no other index. */
    private boolean isScanCondition(final Query.Condition condition)
    {
        return order != null && condition.test == Query.Condition.Test.BETWEEN &&
            (condition.field.equals(ordered) || within != null && within.within().contains(condition.field)) &&
            table.index(IndexDefinition.Kind.UNIQUE, condition.field) == null;
    }

    private void consider(final Query.Condition condition, final int at)
    {
        switch (condition.test)
        {
            case TEXT -> choose(AccessPath.UNIQUE_TEXT, table.index(IndexDefinition.Kind.UNIQUE_TEXT, condition.field),
                at, 1);
            case TAGGED -> considerTags(condition, at);
            default -> considerNumber(condition, at);
        }
    }

    private void considerNumber(final Query.Condition condition, final int at)
    {
        if (condition.low == condition.high && condition.low != 0)
        {
            choose(AccessPath.UNIQUE, table.index(IndexDefinition.Kind.UNIQUE, condition.field), at, 1);
            if (table.index(IndexDefinition.Kind.GROUP, condition.field) instanceof GroupIndex group)
            {
                choose(AccessPath.GROUP, group, at, group.count(condition.low));
            }
        }
        considerRange((SortedIndex)table.index(IndexDefinition.Kind.SORTED, condition.field), condition, at);
        considerRange((SortedIndex)table.index(IndexDefinition.Kind.SORTED_NONZERO, condition.field), condition, at);
    }

    private void considerRange(final SortedIndex sorted, final Query.Condition condition, final int at)
    {
        if (sorted != null && sorted.covers(condition.low, condition.high))
        {
            if (choose(AccessPath.RANGE, sorted, at, sorted.tree().count(condition.low, condition.high)))
            {
                low = condition.low;
                high = condition.high;
            }
        }
    }

    private void considerTags(final Query.Condition condition, final int at)
    {
        if (table.index(IndexDefinition.Kind.BITMAP, condition.field) instanceof BitmapIndex bits)
        {
            for (long rest = condition.low; rest != 0; rest &= rest - 1)
            {
                final int candidate = Long.numberOfTrailingZeros(rest);
                if (choose(AccessPath.TAG, bits, at, bits.count(candidate)))
                {
                    tag = candidate;
                }
            }
        }
    }

    /**
     * Considers a scan in the requested order, which can stop at the limit. If the best condition matches one record in
     * n, about n records are read for each match. Conditions on the sorted field limit the range.
     */
    private void considerOrder(final Query query)
    {
        if (order == null)
        {
            within = null;
            return;
        }
        final int bound = conditionOn(query, ordered);
        final long from = keyOf(bound < 0 ? Long.MIN_VALUE : query.condition(bound).low);
        final long to = keyOf(bound < 0 ? Long.MAX_VALUE : query.condition(bound).high);
        final long perFound = readsExpected == 0 ? 1 : Math.max(1, order.tree().count() / readsExpected);
        final long cost = accessPath == AccessPath.ALL ? Math.min(readsExpected, query.limit()) :
            Math.min(order.tree().count(from, to), perFound * query.limit());
        if (choose(AccessPath.IN_ORDER, order, within == null ? bound : withinAt, cost))
        {
            low = from;
            high = to;
        }
        else
        {
            within = null;
        }
    }

    /**
     * Considers a scan by slot for queries without an order, which can stop at the limit as well. In a group with half
     * of all records, the first twenty are among about forty.
     */
    private void considerSlots(final Query query)
    {
        if (query.order() == null && accessPath != AccessPath.ALL && readsExpected > 0)
        {
            final long cost = Math.max(1, table.slab().count() / readsExpected) * query.limit();
            if (cost < readsExpected)
            {
                accessPath = AccessPath.ALL;
                index = null;
                satisfied = -1;
                readsExpected = cost;
            }
        }
    }

    private static int conditionOn(final Query query, final Field field)
    {
        for (int i = 0; i < query.size(); i++)
        {
            final Query.Condition condition = query.condition(i);
            if (condition.test == Query.Condition.Test.BETWEEN && condition.field.equals(field))
            {
                return i;
            }
        }
        return -1;
    }

    private boolean choose(final AccessPath candidate, final Index by, final int condition, final long cost)
    {
        if (by == null || cost >= readsExpected && accessPath != AccessPath.ALL && candidate != AccessPath.IN_ORDER ||
            cost > readsExpected)
        {
            return false;
        }
        accessPath = candidate;
        index = by;
        satisfied = condition;
        readsExpected = cost;
        return true;
    }

    /** The access path to the records. */
    public enum AccessPath
    {
        /** At most one record, by a unique number. */
        UNIQUE("unique index on"),
        /** At most one record, by a unique text. */
        UNIQUE_TEXT("unique index on"),
        /** The members of a group. */
        GROUP("group index on"),
        /** The records with a tag. */
        TAG("tag index on"),
        /** A range of an index that does not have the requested order. */
        RANGE("range of"),
        /** A scan in the requested order, until the limit is reached. */
        IN_ORDER("sorted by"),
        /** All records. */
        ALL("full scan");

        private final String words;

        AccessPath(final String words)
        {
            this.words = words;
        }

        String words()
        {
            return words;
        }
    }

    UniqueIndex unique()
    {
        return (UniqueIndex)index;
    }

    UniqueTextIndex uniqueText()
    {
        return (UniqueTextIndex)index;
    }
}
