package io.muster.world.store;

import io.muster.world.sql.Sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Loads the rows of lists for a group of operations from an SQL database, with one query for each kind of access. */
final class ListLoader
{
    private static final String HEADS = "SELECT owner, list, first_number, last_number, seen_number, expires_ms " +
        "FROM store_lists WHERE owner = ? AND list = ?";
    private static final String ENTRIES = "SELECT owner, list, number, id, time_ms, expires_ms, contents " +
        "FROM store_list_entries WHERE owner = ? AND list = ? AND ";

    private final List<Object[]> heads = new ArrayList<>();
    private final List<Object[]> ids = new ArrayList<>();
    private final List<Object[]> ascending = new ArrayList<>();
    private final List<Object[]> descending = new ArrayList<>();
    private final Map<Long, OwnerRows> owners;

    /** @param owners receives the rows. */
    ListLoader(final Map<Long, OwnerRows> owners)
    {
        this.owners = owners;
    }

    void add(final long owner, final ListQuery query, final long nowMs)
    {
        final ListRange range = query.range();
        heads.add(new Object[]{ owner, query.name() });
        query.ids().forEach((id) -> ids.add(new Object[]{ owner, query.name(), id }));
        if (range.entriesMax() > 0)
        {
            (range.isAscending() ? ascending : descending)
                .add(new Object[]{ owner, query.name(), range.number(), nowMs, range.entriesMax() });
        }
    }

    void queue(final Sql sql) throws SQLException
    {
        sql.queueForEachKey(HEADS, heads, (row) ->
            listOf(row).head = new ListHead(row.getLong(3), row.getLong(4), row.getLong(5), row.getLong(6)));
        sql.queueForEachKey(ENTRIES + "id = ?", ids, this::onEntry);
        sql.queueForEachKey(
            ENTRIES + "number > ? AND expires_ms > ? ORDER BY number LIMIT ?", ascending, this::onEntry);
        sql.queueForEachKey(
            ENTRIES + "number < ? AND expires_ms > ? ORDER BY number DESC LIMIT ?", descending, this::onEntry);
    }

    private void onEntry(final ResultSet row) throws SQLException
    {
        listOf(row).add(new ListEntry(row.getLong(3), row.getLong(4), row.getLong(5), row.getLong(6), row.getBytes(7)));
    }

    private ListRows listOf(final ResultSet row) throws SQLException
    {
        return owners.get(row.getLong(1)).lists.computeIfAbsent(row.getString(2), (name) -> new ListRows());
    }
}
