package io.muster.world.store;

import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.SlotTable;
import io.muster.world.sql.Sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.muster.world.store.StoreSchema.IN_COLLECTION;

/** Loads the rows for a group of operations from an SQL database, with one query for each table. */
final class GroupLoader
{
    private static final String HEADS = "SELECT owner, version, entries, documents, bytes, balances, fence, is_held, " +
        "waiting_since_ms, is_erased FROM store_owners WHERE owner = ?";
    private static final String DOCUMENTS =
        "SELECT owner, collection, name, version, contents FROM store_documents WHERE owner = ?";
    private static final String BALANCES = "SELECT owner, asset, amount FROM store_balances WHERE owner = ?";

    private final Map<Long, OwnerRows> owners = new HashMap<>();
    private final List<Object[]> marks = new ArrayList<>();
    private final List<Object[]> documents = new ArrayList<>();
    private final List<Object[]> collections = new ArrayList<>();
    private final List<Object[]> samples = new ArrayList<>();
    private final List<Object[]> named = new ArrayList<>();
    private final List<Object[]> allDocuments = new ArrayList<>();
    private final List<Object[]> balances = new ArrayList<>();
    private final List<Object[]> allBalances = new ArrayList<>();
    private final List<Object[]> ledgers = new ArrayList<>();
    private final ListLoader lists = new ListLoader(owners);
    private final Sql sql;

    GroupLoader(final Sql sql)
    {
        this.sql = sql;
    }

    /**
     * Returns the rows by owner, which are complete after the next {@link Sql#flush}. For a write, the head is locked
     * until the commit, and guards the other rows.
     */
    Map<Long, OwnerRows> load(final List<Operation<?>> group, final boolean isWrite) throws SQLException
    {
        group.forEach((it) -> owners.put(it.owner, new OwnerRows()));
        // Two nodes lock owners in the same order, so they do not deadlock.
        sql.queueForEachKey(HEADS + (isWrite ? sql.forUpdate() : ""),
            group.stream().map((it) -> it.owner).sorted().map((it) -> new Object[]{ it }).toList(), this::onHead);

        // A write on PostgreSQL does not wait for its heads, which saves a round trip while it holds their locks.
        final boolean hasHeads = sql.isSqlite() || !isWrite;
        if (hasHeads)
        {
            sql.flush();
        }
        for (final Operation<?> operation : group)
        {
            if (!hasHeads || exists(operation))
            {
                addKeys(operation.owner, operation.query(owners.get(operation.owner).head), operation.nowMs);
            }
        }
        queueMarks();
        queueDocuments();
        sql.queueForEachKey(BALANCES + " AND asset = ?", balances, this::onBalance);
        sql.queueForEachKey(BALANCES, allBalances, this::onBalance);
        queueLedgers();
        lists.queue(sql);
        return owners;
    }

    /** Only an existing row can be locked, and another node may create the row at the same time. */
    void lockNewOwners(final List<Operation<?>> loaded) throws SQLException
    {
        final List<Operation<?>> missing = loaded.stream().filter((it) -> !sql.isSqlite() && !exists(it))
            .sorted(Comparator.comparingLong((it) -> it.owner)).toList();
        if (!missing.isEmpty())
        {
            sql.queueBatch("INSERT INTO store_owners (owner, slot) VALUES (?, ?) ON CONFLICT DO NOTHING",
                missing.stream().map((it) -> new Object[]{ it.owner, SlotTable.slotOf(it.owner) }).toList());
            owners.putAll(new GroupLoader(sql).load(missing, true));
            sql.flush();
        }
    }

    private boolean exists(final Operation<?> operation)
    {
        return owners.get(operation.owner).head != OwnerHead.NEW;
    }

    private void onHead(final ResultSet row) throws SQLException
    {
        ownerOf(row).head = new OwnerHead(row.getLong(2), row.getLong(3),
            new OwnerHead.Usage(row.getInt(4), row.getInt(5), row.getInt(6)),
            new OwnerHead.Holder(row.getLong(7), row.getBoolean(8), row.getLong(9)), row.getBoolean(10));
    }

    private void addKeys(final long owner, final OwnerQuery query, final long nowMs)
    {
        if (query.list() != null)
        {
            lists.add(owner, query.list(), nowMs);
        }
        query.writers().forEach((writer) -> marks.add(new Object[]{ owner, writer }));
        query.documents().forEach((it) -> documents.add(
            new Object[]{ owner, Keyword.text(it.collection()), it.name() }));
        if (query.collections() == null)
        {
            allDocuments.add(new Object[]{ owner });
        }
        else
        {
            query.collections().forEach((it) ->
                (query.names().containsKey(it) ? samples : collections).add(new Object[]{ owner, Keyword.text(it) }));
            query.names().forEach((collection, names) ->
                names.forEach((it) -> named.add(new Object[]{ owner, Keyword.text(collection), it })));
        }
        if (query.assets() == null)
        {
            allBalances.add(new Object[]{ owner });
        }
        else
        {
            query.assets().forEach((asset) -> balances.add(new Object[]{ owner, asset }));
        }
        if (query.entriesMax() > 0)
        {
            ledgers.add(new Object[]{ owner, query.beforeEntry(), query.entriesMax() });
        }
    }

    private void queueMarks() throws SQLException
    {
        sql.queueForEachKey("SELECT owner, writer, number, digest, code, version, time_ms FROM store_marks " +
            "WHERE owner = ? AND writer = ?", marks, (row) -> ownerOf(row).marks.put(row.getLong(2), new Mark(
            row.getLong(2), row.getLong(3), row.getLong(4), RefusalCode.valueOf(row.getString(5)), row.getLong(6),
            row.getLong(7))));
    }

    private void queueDocuments() throws SQLException
    {
        sql.queueForEachKey("SELECT owner, collection, name, version, length(contents) FROM store_documents " +
            "WHERE owner = ?" + IN_COLLECTION + " AND name = ?", documents,
            (row) -> ownerOf(row).documents.put(keyOf(row), new DocumentRow(row.getLong(4), row.getInt(5), null)));
        sql.queueForEachKey(DOCUMENTS + IN_COLLECTION, collections, this::onDocument);
        sql.queueForEachKey(DOCUMENTS + IN_COLLECTION + " LIMIT " + (ReadOperation.UNNAMED_DOCUMENTS_MAX + 1),
            samples, this::onDocument);
        sql.queueForEachKey(DOCUMENTS + IN_COLLECTION + " AND name = ?", named, this::onDocument);
        sql.queueForEachKey(DOCUMENTS, allDocuments, this::onDocument);
    }

    private void onDocument(final ResultSet row) throws SQLException
    {
        final byte[] contents = row.getBytes(5);
        ownerOf(row).documents.put(keyOf(row), new DocumentRow(row.getLong(4), contents.length, contents));
    }

    private static DocumentKey keyOf(final ResultSet row) throws SQLException
    {
        return new DocumentKey(Keyword.of(row.getString(2)), row.getString(3));
    }

    private void onBalance(final ResultSet row) throws SQLException
    {
        ownerOf(row).balances.put(row.getString(2), row.getLong(3));
    }

    private void queueLedgers() throws SQLException
    {
        sql.queueForEachKey("SELECT owner, entry, time_ms, asset, delta, balance, counter_account, reason, " +
            "instance_id FROM store_ledger WHERE owner = ? AND entry < ? ORDER BY entry DESC LIMIT ?", ledgers,
            (row) -> ownerOf(row).ledger.add(new LedgerEntry(row.getLong(2), row.getLong(3), row.getString(4),
            row.getLong(5), row.getLong(6), row.getString(7), row.getString(8), row.getLong(9))));
    }

    private OwnerRows ownerOf(final ResultSet row) throws SQLException
    {
        return owners.get(row.getLong(1));
    }
}
