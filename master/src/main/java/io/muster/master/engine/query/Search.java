package io.muster.master.engine.query;

import io.muster.master.engine.index.BitmapIndex;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;

/**
 * Runs queries of one table. Only the constructor allocates, and each page reads a limited number of records.
 * <p>
 * A page continues after the last value and key (id or slot) of the previous one, not at an offset. Records that are
 * added or removed in between therefore neither duplicate nor hide others.
 */
public final class Search
{
    /** Maximum number of records that are read for a page. */
    public static final int READS_MAX = 100_000;

    /** Number of records that are read together. */
    private static final int BATCH_MAX = Long.SIZE;
    private static final int BATCH_MIN = 8;

    private final Table table;
    private final Slab slab;
    private final QueryPlan plan;
    private final ResultPage page = new ResultPage();
    private final SortedCursor cursor = new SortedCursor();
    private final int[] slots = new int[BATCH_MAX];
    private final long[] values = new long[BATCH_MAX];
    private final long[] ids = new long[BATCH_MAX];
    private Query query;
    private int recordsRead;

    /** Creates the search for a table. */
    public Search(final Table table)
    {
        this.table = table;
        this.slab = table.slab();
        plan = new QueryPlan(table);
    }

    /** Returns the number of records that the last query has read: its cost. */
    public int recordsRead()
    {
        return recordsRead;
    }

    /** Returns the plan of the last query. */
    public QueryPlan plan()
    {
        return plan;
    }

    /** Describes the plan of a query in one line, for operators. */
    public String explain(final Query newQuery)
    {
        return plan.make(newQuery).explain(newQuery);
    }

    /**
     * Runs a query.
     *
     * @return the page, which is valid until the next call; or null if the query would read more than
     *         {@link #READS_MAX} records before its first match.
     */
    public ResultPage run(final Query newQuery)
    {
        query = newQuery;
        recordsRead = 0;
        page.reset(newQuery.limit());
        plan.make(newQuery);
        switch (plan.accessPath())
        {
            case UNIQUE -> offer(plan.unique().find(condition().low));
            case UNIQUE_TEXT -> offer(plan.uniqueText().find(
                condition().text, condition().textOffset, condition().textLength));
            case IN_ORDER -> scanInOrder((SortedIndex)plan.index());
            default ->
            {
                if (query.order() != null || plan.accessPath() == QueryPlan.AccessPath.GROUP ||
                    plan.accessPath() == QueryPlan.AccessPath.RANGE)
                {
                    if (plan.readsExpected() > READS_MAX)
                    {
                        return null;
                    }
                    visitAll();
                }
                else
                {
                    scanBySlot();
                }
            }
        }
        page.sort();
        return page;
    }

    private Query.Condition condition()
    {
        return query.condition(plan.satisfied());
    }

    /** Reads records in the requested order, until the page is full. */
    private void scanInOrder(final SortedIndex index)
    {
        final long after = query.isContinued() ? plan.keyOf(query.afterValue()) : Long.MIN_VALUE;
        cursor.seek(index.tree(), Math.max(plan.low(), after),
            query.isContinued() && after >= plan.low() ? query.afterKey() + 1 : Long.MIN_VALUE);
        final int batch = Math.min(BATCH_MAX, BATCH_MIN + query.limit());
        int count = cursor.read(slots, values, ids, batch, plan.high());
        while (count > 0)
        {
            recordsRead += count;
            final int last = appendMatching(count);
            if (page.isFull() || recordsRead >= READS_MAX)
            {
                if (last + 1 < count || cursor.slot() != Slab.NONE && cursor.value() <= plan.high())
                {
                    page.stopAt(plan.valueOf(values[last]), ids[last]);
                }
                return;
            }
            count = cursor.read(slots, values, ids, batch, plan.high());
        }
    }

    /** Appends the matching records of a batch. Returns the index of the last record that was checked. */
    private int appendMatching(final int count)
    {
        for (long matched = query.matching(slab, slots, count, plan.satisfied()); matched != 0; matched &= matched - 1)
        {
            final int at = Long.numberOfTrailingZeros(matched);
            page.append(plan.valueOf(values[at]), ids[at], slots[at]);
            if (page.isFull())
            {
                return at;
            }
        }
        return count - 1;
    }

    /** Reads records by slot, if no other order is requested, until the page is full. */
    private void scanBySlot()
    {
        int slot = nextSlot(query.isContinued() ? (int)query.afterKey() + 1 : 0);
        while (slot != Slab.NONE)
        {
            recordsRead++;
            if (query.matches(slab, slot, plan.satisfied()))
            {
                page.append(0, slot, slot);
            }
            final int next = nextSlot(slot + 1);
            if ((page.isFull() || recordsRead == READS_MAX) && next != Slab.NONE)
            {
                page.stopAt(0, slot);
                return;
            }
            slot = next;
        }
    }

    private int nextSlot(final int from)
    {
        return plan.accessPath() == QueryPlan.AccessPath.TAG ? ((BitmapIndex)plan.index()).next(plan.tag(), from) :
            slab.next(from);
    }

    /** Offers all records of the access path to the page, which sorts them. */
    private void visitAll()
    {
        switch (plan.accessPath())
        {
            case GROUP -> visitGroup((GroupIndex)plan.index());
            case RANGE -> visitRange((SortedIndex)plan.index());
            default ->
            {
                for (int slot = nextSlot(0); slot != Slab.NONE; slot = nextSlot(slot + 1))
                {
                    offer(slot);
                }
            }
        }
    }

    private void visitGroup(final GroupIndex group)
    {
        for (int slot = group.first(condition().low); slot != Slab.NONE; slot = group.next(slot))
        {
            offer(slot);
        }
    }

    private void visitRange(final SortedIndex index)
    {
        cursor.seek(index.tree(), plan.low(), Long.MIN_VALUE);
        while (cursor.slot() != Slab.NONE && cursor.value() <= plan.high())
        {
            offer(cursor.slot());
            cursor.advance();
        }
    }

    private void offer(final int slot)
    {
        recordsRead++;
        if (slot != Slab.NONE && query.matches(slab, slot, plan.satisfied()))
        {
            final long value = query.order() == null ? 0 : slab.get(slot, query.order());
            final long key = query.order() == null ? slot : slab.get(slot, table.idField());
            if (!query.isContinued() || value > query.afterValue() ||
                value == query.afterValue() && key > query.afterKey())
            {
                page.offer(value, key, slot);
            }
        }
    }
}
