package io.muster.master.engine.query;

import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares searches with a scan of all records. */
@Tag("simulation")
class SearchModelTest
{
    private static final int RECORDS = Boolean.getBoolean("broad") ? 3_000 : 600;
    private static final TableDefinition USERS = new TableDefinition("users", 1, 40);
    private static final Field ID = USERS.id("id", 0, 8);
    private static final Field RATING = USERS.number("rating", 8, 4, IndexDefinition.Kind.SORTED);
    private static final Field NODE = USERS.number("node", 12, 2, IndexDefinition.Kind.GROUP);
    private static final Field TAGS = USERS.number("tags", 16, 8, IndexDefinition.Kind.BITMAP);
    private static final Field STATE = USERS.number("state", 14, 1);
    /** 0 for most records. */
    private static final Field LEVEL = USERS.number("level", 32, 8, IndexDefinition.Kind.SORTED_NONZERO);

    static
    {
        USERS.sortedWithin(RATING, NODE, STATE);
    }

    private final Table table = newTable();
    private final Slab slab = table.slab();
    private final Search search = new Search(table);
    private final Query query = new Query();
    private long nextId = 1;

    /** {@link SearchModelIT} runs further seeds. */
    @Test
    void shouldAgreeWithAFullScan()
    {
        compareWithAFullScan(Long.getLong("seed", 1));
    }

    void compareWithAFullScan(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < RECORDS; i++)
        {
            insert(random);
        }
        final Set<QueryPlan.AccessPath> ways = new HashSet<>();
        int within = 0;
        int byLevel = 0;
        for (int i = 0; i < 2_000; i++)
        {
            final IntPredicate expected = drawConditions(random);
            final Field order = random.nextBoolean() ? RATING : random.nextBoolean() ? LEVEL : null;
            query.limit(1 + random.nextInt(20)).orderBy(order);
            final List<Integer> all = allThat(expected, order);
            final String message = "seed " + seed + ", query " + i;
            assertEquals(all, pagesOf(query), () -> message + ", " + search.plan().explain(query));
            ways.add(search.plan().accessPath());
            byLevel += search.plan().explain(query).contains("sorted by level") ? 1 : 0;
            within += search.plan().explain(query).contains("sorted by rating within node") ? 1 : 0;
        }
        assertTrue(ways.containsAll(List.of(
            QueryPlan.AccessPath.UNIQUE, QueryPlan.AccessPath.GROUP, QueryPlan.AccessPath.TAG,
                QueryPlan.AccessPath.RANGE, QueryPlan.AccessPath.IN_ORDER, QueryPlan.AccessPath.ALL)),
            () -> "access paths used: " + ways);
        assertTrue(byLevel > 10, "the order of some was used " + byLevel + " times");
        assertTrue(within > 10, "the order within a node was used " + within + " times");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldReturnEachRemainingRecordOnceWhileOthersChange(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < 1_000; i++)
        {
            insert(random);
        }
        final Set<Long> remaining = new HashSet<>();
        IntStream.range(0, 1_000).filter((slot) -> slot % 3 == 0).forEach((slot) -> remaining.add(slab.get(slot, ID)));

        final List<Long> found = new ArrayList<>();
        query.reset().orderBy(RATING).limit(7);
        ResultPage page = search.run(query);
        while (true)
        {
            for (int i = 0; i < page.size(); i++)
            {
                found.add(slab.get(page.slot(i), ID));
            }
            if (!page.hasMore())
            {
                break;
            }
            query.after(page.lastValue(), page.lastKey());
            churn(random, remaining);
            page = search.run(query);
        }

        assertEquals(found.size(), new HashSet<>(found).size(), "each record once, seed " + seed);
        assertTrue(found.containsAll(remaining), "all remaining records, seed " + seed);
    }

    @Test
    void shouldFindNothingForANumberOutsideTheRangeOfItsField()
    {
        final SplittableRandom random = new SplittableRandom(1);
        final int slot = insert(random);
        table.put(slot, NODE, Short.MAX_VALUE);
        table.put(slot, STATE, 255);
        table.put(slot, RATING, Integer.MAX_VALUE);

        assertEquals(0, search.run(query.reset()
            .equalTo(NODE, 1L << 40 | Short.MAX_VALUE).equalTo(STATE, 255).orderBy(RATING)).size());
        assertEquals(0, search.run(query.reset()
            .equalTo(NODE, Short.MAX_VALUE).equalTo(STATE, -1).orderBy(RATING)).size());
        assertEquals(0, search.run(query.reset()
            .equalTo(NODE, Short.MAX_VALUE).equalTo(STATE, 255)
            .between(RATING, 1L << 40, 1L << 41).orderBy(RATING)).size());
        assertEquals(1, search.run(query.reset()
            .equalTo(NODE, Short.MAX_VALUE).equalTo(STATE, 255).between(RATING, 0, 1L << 41).orderBy(RATING)).size());
    }

    @Test
    void shouldUpdateACompositeIndexWhenAnyOfItsFieldsChanges()
    {
        final SplittableRandom random = new SplittableRandom(7);
        for (int i = 0; i < 500; i++)
        {
            insert(random);
        }
        for (int i = 0; i < 5_000; i++)
        {
            table.put(random.nextInt(500), i % 2 == 0 ? NODE : RATING, random.nextInt(40) - 20);
            table.put(random.nextInt(500), STATE, random.nextInt(5) - 2);
        }
        for (int node = -20; node < 20; node++)
        {
            for (int state = -2; state <= 2; state++)
            {
                query.reset();
                final IntPredicate expected = equal(NODE, node).and(equal(STATE, state));
                query.orderBy(RATING);
                assertEquals(allThat(expected, RATING), pagesOf(query), "node " + node + ", state " + state);
            }
        }
    }

    @Test
    void shouldRebuildACompositeIndexFromTheRecords()
    {
        final SplittableRandom random = new SplittableRandom(11);
        for (int i = 0; i < 2_000; i++)
        {
            insert(random);
        }
        final Table restored = newTable();
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            restored.slab().restore(
                slot, slab.buffer(slot), slab.offset(slot), slab.blockBytes(), slab.linkBytes());
        }
        restored.rebuild();
        final Search again = new Search(restored);
        for (int node = 0; node < 20; node++)
        {
            final ResultPage expected = search.run(query.reset().equalTo(NODE, node).equalTo(STATE, 1).orderBy(RATING));
            final ResultPage page = again.run(query);
            assertEquals(expected.size(), page.size());
            for (int i = 0; i < page.size(); i++)
            {
                assertEquals(expected.slot(i), page.slot(i), "node " + node + ", place " + i);
            }
        }
    }

    @Test
    void shouldExplainItsPlan()
    {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100; i++)
        {
            insert(random);
        }

        search.run(query.reset().equalTo(ID, 7).equalTo(STATE, 1));

        assertEquals("users: unique index on id, about 1 of 100 records read", search.plan().explain(query));
    }

    private static Table newTable()
    {
        return new Table(USERS, 100_000);
    }

    private void churn(final SplittableRandom random, final Set<Long> remaining)
    {
        for (int i = 0; i < 20; i++)
        {
            final int slot = slab.next(random.nextInt(900));
            if (slot != Slab.NONE && !remaining.contains(slab.get(slot, ID)))
            {
                table.remove(slot);
            }
            insert(random);
        }
    }

    private int insert(final SplittableRandom random)
    {
        final int slot = table.allocate();
        slab.put(slot, ID, nextId++);
        slab.put(slot, NODE, random.nextInt(20));
        slab.put(slot, RATING, random.nextInt(300) - 20);
        slab.put(slot, TAGS, 1L << random.nextInt(10) | 1L << random.nextInt(40));
        slab.put(slot, STATE, random.nextInt(3));
        slab.put(slot, LEVEL, random.nextInt(3) == 0 ? random.nextInt(40) - 10 : 0);
        table.link(slot);
        return slot;
    }

    private IntPredicate drawConditions(final SplittableRandom random)
    {
        query.reset();
        IntPredicate expected = (slot) -> true;
        if (random.nextInt(8) == 0)
        {
            expected = expected.and(equal(ID, 1 + random.nextInt(RECORDS)));
        }
        if (random.nextInt(3) == 0)
        {
            expected = expected.and(equal(NODE, random.nextInt(20)));
        }
        if (random.nextInt(3) == 0)
        {
            final long low = random.nextInt(300) - 20;
            final long high = low + random.nextInt(100);
            query.between(RATING, low, high);
            expected = expected.and((slot) -> slab.get(slot, RATING) >= low && slab.get(slot, RATING) <= high);
        }
        if (random.nextInt(3) == 0)
        {
            final long low = random.nextInt(40) - 10;
            final long high = low + random.nextInt(10);
            query.between(LEVEL, low, high);
            expected = expected.and((slot) -> slab.get(slot, LEVEL) >= low && slab.get(slot, LEVEL) <= high);
        }
        if (random.nextInt(3) == 0)
        {
            final long tags = 1L << random.nextInt(10) | 1L << random.nextInt(40);
            query.tagged(TAGS, tags);
            expected = expected.and((slot) -> (slab.get(slot, TAGS) & tags) == tags);
        }
        return random.nextBoolean() ? expected.and(equal(STATE, random.nextInt(3))) : expected;
    }

    private IntPredicate equal(final Field field, final long value)
    {
        query.equalTo(field, value);
        return (slot) -> slab.get(slot, field) == value;
    }

    private List<Integer> allThat(final IntPredicate expected, final Field order)
    {
        final List<Integer> all = new ArrayList<>();
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            if (expected.test(slot))
            {
                all.add(slot);
            }
        }
        if (order != null)
        {
            all.sort(Comparator.<Integer>comparingLong((slot) -> slab.get(slot, order))
                .thenComparingLong((slot) -> slab.get(slot, ID)));
        }
        return all;
    }

    private List<Integer> pagesOf(final Query firstQuery)
    {
        final List<Integer> found = new ArrayList<>();
        ResultPage page = search.run(firstQuery);
        while (true)
        {
            for (int i = 0; i < page.size(); i++)
            {
                found.add(page.slot(i));
            }
            if (!page.hasMore())
            {
                return found;
            }
            page = search.run(firstQuery.after(page.lastValue(), page.lastKey()));
        }
    }
}
