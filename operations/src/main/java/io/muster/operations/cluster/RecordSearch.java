package io.muster.operations.cluster;

import io.muster.operations.find.RecordQuery;

/**
 * A search in a table of the master.
 *
 * @param table        such as {@code users}; {@link #AUDIT} is the table of operations.
 * @param where        conditions in the format of {@code muster find}.
 * @param order        the field to sort by, or null.
 * @param sparesLeader true to ask the followers first, which have the same records and less load.
 * @param masterOrNull the number of the only master to ask.
 */
public record RecordSearch(
    String table, String where, String order, int limit, boolean isExplained, boolean sparesLeader,
    Integer masterOrNull)
{
    /** The operations, which the admin API shows under this name to operators only. */
    public static final String AUDIT = "audit";

    /** @throws CodedException OPTION_INVALID, before any cluster is asked. */
    public RecordSearch
    {
        new RecordQuery(table, where, order, isExplained);
    }

    public RecordSearch(final String table, final String where, final String order, final int limit)
    {
        this(table, where, order, limit, false, false, null);
    }

    RecordQuery query()
    {
        return new RecordQuery(table.equals(AUDIT) ? "operations" : table, where, order, isExplained);
    }
}
