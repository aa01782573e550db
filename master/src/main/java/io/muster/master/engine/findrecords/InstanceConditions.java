package io.muster.master.engine.findrecords;

import io.muster.codecs.ConditionTest;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.query.Query;
import io.muster.master.engine.query.Search;

/**
 * Converts conditions on the instances of one game into a query, with the rules and refusals of {@code FindRecords}.
 * Objects are reused.
 */
public final class InstanceConditions
{
    private final RecordQuery recordQuery = new RecordQuery();
    private final SearchableTable searchable;

    public InstanceConditions(final Directories directories)
    {
        searchable = new SearchableTable(directories.instances().table(), directories.gameTypes(),
            new GameFields(directories.attributes(), directories.instances()));
    }

    /** Begins a query for the game type with this number. */
    public void begin(final int type)
    {
        recordQuery.begin(searchable, type);
    }

    /** Adds a condition on a field, an attribute or a tag. Returns NONE, or the reason for a refusal. */
    public RefusalCode add(final long name, final int test, final long low, final long high)
    {
        return test == ConditionTest.TEXT.value() ?
            RefusalCode.QUERY_MALFORMED : recordQuery.add(name, test, low, high);
    }

    /** Returns the query, which is valid until the next {@link #begin}. */
    public Query end()
    {
        recordQuery.addBits();
        return recordQuery.query();
    }

    /** Returns the search for the table of instances. */
    public Search search()
    {
        return searchable.search();
    }
}
