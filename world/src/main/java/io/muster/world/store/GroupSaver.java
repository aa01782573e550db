package io.muster.world.store;

import io.muster.codecs.Keyword;
import io.muster.codecs.world.SlotTable;
import io.muster.world.sql.Sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the changes of a group of operations, and queues them as one batch for each kind of statement. */
final class GroupSaver
{
    /** The rows of a table that one transaction of an erasure deletes. */
    static final int ERASED_ROWS_MAX = 1_024;

    private static final String HEAD = "INSERT INTO store_owners VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) " +
        onConflict("owner", "version entries documents bytes balances fence is_held waiting_since_ms is_erased");
    private static final String MARK = "INSERT INTO store_marks VALUES (?, ?, ?, ?, ?, ?, ?) " +
        onConflict("owner, writer", "number digest code version time_ms");
    private static final String OLD_PLAYER_MARKS = "DELETE FROM store_marks WHERE owner = ? AND writer IN " +
        "(SELECT writer FROM store_marks WHERE owner = ? AND writer <> ? AND writer BETWEEN ? AND ? " +
        "ORDER BY time_ms DESC LIMIT " + Mark.PLAYERS_MAX + " OFFSET " + (Mark.PLAYERS_MAX - 1) + ")";
    private static final String DOCUMENT = "INSERT INTO store_documents VALUES (?, ?, ?, ?, ?) " +
        onConflict("owner, collection, name", "version contents");
    private static final String NO_DOCUMENT =
        "DELETE FROM store_documents WHERE owner = ?" + StoreSchema.IN_COLLECTION + " AND name = ?";
    private static final String BALANCE = "INSERT INTO store_balances VALUES (?, ?, ?) " +
        onConflict("owner, asset", "amount");
    private static final String NO_BALANCE = "DELETE FROM store_balances WHERE owner = ? AND asset = ?";
    private static final String ENTRY = "INSERT INTO store_ledger VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String LIST = "INSERT INTO store_lists VALUES (?, ?, ?, ?, ?, ?) " +
        onConflict("owner, list", "first_number last_number seen_number expires_ms");
    private static final String LIST_ENTRY = "INSERT INTO store_list_entries VALUES (?, ?, ?, ?, ?, ?, ?) " +
        onConflict("owner, list, number", "contents");
    /** Without the lower bound PostgreSQL visits each entry that was deleted since its last vacuum. */
    private static final String OLD_LIST_ENTRIES =
        "DELETE FROM store_list_entries WHERE owner = ? AND list = ? AND number >= ? AND number < ?";

    private final Map<String, List<Object[]>> batches = new LinkedHashMap<>();

    private static String onConflict(final String key, final String columns)
    {
        return "ON CONFLICT (" + key + ") DO UPDATE SET " +
            columns.replace(" ", ", ").replaceAll("\\w+", "$0 = excluded.$0");
    }

    void add(final long owner, final OwnerRows loaded, final OwnerChanges changes)
    {
        final OwnerHead head = changes.head();
        add(HEAD, owner, SlotTable.slotOf(owner), head.version(), head.entries(), head.usage().documents(),
            head.usage().bytes(), head.usage().balances(), head.holder().fence(), head.holder().isHeld(),
            head.holder().waitingSinceMs(), head.isErased());
        if (changes.mark() != null)
        {
            addMark(owner, changes.mark());
        }
        changes.documents().forEach((key, row) -> addDocument(owner, key, row));
        changes.balances().forEach((asset, amount) -> addBalance(owner, asset, amount));
        changes.entries().forEach((it) -> add(ENTRY, owner, it.entry(), it.timeMs(), it.asset(), it.delta(),
            it.balance(), it.counterAccount(), it.reason(), it.instanceId()));
        if (changes.list() != null)
        {
            addList(owner, loaded, changes.list());
        }
    }

    private void addList(final long owner, final OwnerRows loaded, final ListChanges list)
    {
        final ListHead head = list.head();
        add(LIST, owner, list.name(), head.first(), head.last(), head.seen(), head.expiresMs());
        list.entries().forEach((it) ->
            add(LIST_ENTRY, owner, list.name(), it.number(), it.id(), it.timeMs(), it.expiresMs(), it.contents()));
        final long oldFirst = loaded.lists.getOrDefault(list.name(), new ListRows()).head.first();
        if (head.first() > oldFirst)
        {
            add(OLD_LIST_ENTRIES, owner, list.name(), oldFirst, head.first());
        }
    }

    private void addMark(final long owner, final Mark mark)
    {
        add(MARK, owner, mark.writer(), mark.number(), mark.digest(), mark.code().name(), mark.version(),
            mark.timeMs());
        if (mark.isOfPlayer())
        {
            add(OLD_PLAYER_MARKS, owner, owner, mark.writer(), Mark.FIRST_PLAYER, Mark.LAST_PLAYER);
        }
    }

    private void addDocument(final long owner, final DocumentKey key, final DocumentRow row)
    {
        if (row == null)
        {
            add(NO_DOCUMENT, owner, Keyword.text(key.collection()), key.name());
        }
        else
        {
            add(DOCUMENT, owner, Keyword.text(key.collection()), key.name(), row.version(), row.contents());
        }
    }

    private void addBalance(final long owner, final String asset, final long amount)
    {
        if (amount == 0)
        {
            add(NO_BALANCE, owner, asset);
        }
        else
        {
            add(BALANCE, owner, asset, amount);
        }
    }

    private void add(final String statement, final Object... values)
    {
        batches.computeIfAbsent(statement, (same) -> new ArrayList<>()).add(values);
    }

    /** Deletes some rows of an erased owner. @return true if more may be left. */
    static boolean deleteRowsOf(final Sql sql, final long owner) throws SQLException
    {
        boolean hasMore = false;
        for (final String table : StoreSchema.OWNED_TABLES)
        {
            final String key = StoreSchema.KEYS.get(table);
            final String rows = " FROM " + table + " WHERE owner = " + owner;
            final Object[] firstKept = sql.first(
                "SELECT " + key + rows + " ORDER BY " + key + " LIMIT 1 OFFSET " + ERASED_ROWS_MAX,
                (row) -> key.contains(",") ?
                    new Object[]{ row.getObject(1), row.getObject(2) } : new Object[]{ row.getObject(1) });
            if (firstKept == null)
            {
                sql.update("DELETE" + rows);
            }
            else
            {
                sql.update("DELETE" + rows + " AND (" + key + ") < (" + key.replaceAll("\\w+", "?") + ")", firstKept);
                hasMore = true;
            }
        }
        return hasMore;
    }

    void save(final Sql sql) throws SQLException
    {
        for (final Map.Entry<String, List<Object[]>> batch : batches.entrySet())
        {
            sql.queueBatch(batch.getKey(), batch.getValue());
        }
    }
}
