package io.muster.benchmarks.directory.engine;

import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.UniqueTextIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.query.Query;
import io.muster.master.engine.query.ResultPage;
import io.muster.master.engine.query.Search;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.concurrent.UnsafeBuffer;

/** The table of the master's own directories. */
public final class MusterEngine implements DirectoryEngine
{
    private static final TableDefinition USERS = new TableDefinition("users", 1, 88);
    private static final Field ID = USERS.id("id", 0, 8);
    private static final Field RATING = USERS.number("rating", 8, 4, IndexDefinition.Kind.SORTED);
    /** The slot of the node: a master has at most 4,096 nodes. */
    private static final Field NODE = USERS.number("node", 12, 2, IndexDefinition.Kind.GROUP);
    private static final Field STATE = USERS.number("state", 14, 1);
    private static final Field INSTANCE = USERS.number("instance", 16, 8, IndexDefinition.Kind.GROUP);
    private static final Field PARTY = USERS.number("party", 24, 8, IndexDefinition.Kind.GROUP);
    /** A guild is large and rarely changes. The leaves of a sorted index have the ids of its members side by side. */
    private static final Field GUILD = USERS.number("guild", 32, 8, IndexDefinition.Kind.SORTED_NONZERO);
    private static final Field CREATED = USERS.number("created", 40, 8);
    private static final Field SEEN = USERS.number("seen", 48, 8);
    private static final Field NAME = USERS.number("name", 56, 32, IndexDefinition.Kind.UNIQUE_TEXT);

    static
    {
        USERS.sortedWithin(RATING, NODE, STATE);
    }

    private final Table table;
    private final Slab slab;
    private final Search search;
    private final Query query = new Query();
    private final UniqueTextIndex names;
    private final SortedIndex guilds;
    private final SortedCursor cursor = new SortedCursor();
    private final UnsafeBuffer text = new UnsafeBuffer(new byte[NAME.bytes()]);

    /** Creates an empty table. */
    public MusterEngine()
    {
        table = newTable();
        slab = table.slab();
        search = new Search(table);
        names = (UniqueTextIndex)table.index(IndexDefinition.Kind.UNIQUE_TEXT, NAME);
        guilds = (SortedIndex)table.index(IndexDefinition.Kind.SORTED_NONZERO, GUILD);
    }

    /** Returns an empty table with the definition that is measured. */
    public static Table newTable()
    {
        return new Table(USERS, Slab.RECORDS_MAX);
    }

    /** Returns the table that is measured. */
    public Table table()
    {
        return table;
    }

    @Override
    public String indexes()
    {
        return "unique id, name; groups node, party, instance; sorted guild, rating, rating within (node, state)";
    }

    @Override
    public void insert(final UserRow row)
    {
        final int slot = table.allocate();
        slab.put(slot, ID, row.id());
        slab.putText(slot, NAME, text, 0, text.putStringWithoutLengthAscii(0, row.name()));
        slab.put(slot, PARTY, row.party());
        slab.put(slot, GUILD, row.guild());
        slab.put(slot, INSTANCE, row.instance());
        slab.put(slot, CREATED, row.createdMs());
        slab.put(slot, SEEN, row.seenMs());
        slab.put(slot, RATING, row.rating());
        slab.put(slot, NODE, row.node());
        slab.put(slot, STATE, row.state());
        table.link(slot);
    }

    @Override
    public void setRating(final long id, final int rating, final long seenMs)
    {
        final int slot = table.find(id);
        table.put(slot, RATING, rating);
        slab.put(slot, SEEN, seenMs);
    }

    @Override
    public void setInstance(final long id, final long instance, final long seenMs)
    {
        final int slot = table.find(id);
        table.put(slot, INSTANCE, instance);
        slab.put(slot, SEEN, seenMs);
    }

    @Override
    public void remove(final long id)
    {
        table.remove(table.find(id));
    }

    @Override
    public void flush()
    {
        // Changes are synchronous.
    }

    @Override
    public long lookUp(final long id)
    {
        return glanceAt(table.find(id));
    }

    @Override
    public long lookUp(final UserName name)
    {
        return glanceAt(names.find(name.buffer(), name.offset(), name.length()));
    }

    @Override
    public void findGuild(final long guild, final QueryResult result)
    {
        cursor.seek(guilds.tree(), guild, Long.MIN_VALUE);
        for (; cursor.slot() != Slab.NONE && cursor.value() == guild; cursor.advance())
        {
            result.add(cursor.id());
        }
    }

    @Override
    public void findFromRating(final int rating, final QueryResult result)
    {
        query.reset().between(RATING, rating, Long.MAX_VALUE).orderBy(RATING).limit(RANGE_LIMIT);
        take(search.run(query), result);
    }

    @Override
    public void find(final ConjunctionQuery conjunction, final QueryResult result)
    {
        query.reset()
            .equalTo(NODE, conjunction.node())
            .equalTo(STATE, conjunction.state())
            .between(RATING, conjunction.low(), conjunction.high())
            .orderBy(RATING)
            .limit(ConjunctionQuery.LIMIT);
        take(search.run(query), result);
    }

    @Override
    public long bytesUsed()
    {
        return ProcessMemory.heapBytes() + ProcessMemory.directBytes();
    }

    @Override
    public long bytesCounted()
    {
        return table.bytes();
    }

    @Override
    public void close()
    {
        // The memory is released when the process ends.
    }

    private long glanceAt(final int slot)
    {
        return slot == Slab.NONE ? NOT_FOUND :
            DirectoryEngine.summaryOf((int)slab.get(slot, RATING), slab.get(slot, INSTANCE));
    }

    private void take(final ResultPage page, final QueryResult result)
    {
        for (int i = 0; i < page.size(); i++)
        {
            result.add(slab.get(page.slot(i), ID));
        }
    }
}
