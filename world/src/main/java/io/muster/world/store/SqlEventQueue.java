package io.muster.world.store;

import io.muster.world.sql.Schema;
import io.muster.world.sql.Sql;
import io.muster.world.sql.SqlDatabase;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The table {@code store_events} of one shard.
 * <p>
 * PostgreSQL may commit a higher id before a lower one. Readers therefore keep no position, and delete what they have
 * sent. The events of one owner still have rising ids, because a write holds the owner's lock while it inserts them.
 */
final class SqlEventQueue implements EventQueue
{
    /** The owner of a row that belongs to no ledger, and so never moves to another shard. */
    private static final long NO_OWNER = -1;
    private static final int PEEKED_ROWS_MAX = 1_024;
    private static final String COLUMNS = "sink, owner, time_ms, events, bytes, lines";
    private static final String INSERT = "INSERT INTO store_events (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?)";

    private final SqlDatabase database;
    private final EventOutlets outlets;

    SqlEventQueue(final SqlDatabase database, final EventOutlets outlets)
    {
        this.database = database;
        this.outlets = outlets;
    }

    /** An id is never used again, so a late reader cannot delete a row that it has not seen. */
    static void createTable(final Sql sql) throws SQLException
    {
        Schema.Step.of(
            "CREATE TABLE store_events (id " + (sql.isSqlite() ? "integer PRIMARY KEY AUTOINCREMENT" :
            "bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY") + ", sink text NOT NULL, owner bigint NOT NULL, " +
            "time_ms bigint NOT NULL, events integer NOT NULL, bytes integer NOT NULL, lines text NOT NULL)",
            "CREATE INDEX store_events_by_sink ON store_events (sink, id)").apply(sql);
    }

    /** Returns the rows for the ledger entries of a write, which {@link #insert} takes in the write's transaction. */
    List<Object[]> rowsOf(final long owner, final List<LedgerEntry> entries, final long nowMs)
    {
        return rowsOfEvents(owner, outlets.eventsOf(owner, entries), nowMs);
    }

    private List<Object[]> rowsOfEvents(final long owner, final List<String> events, final long nowMs)
    {
        final List<Object[]> rows = new ArrayList<>();
        for (final List<String> row : EventOutlets.rowsOf(events))
        {
            final String lines = String.join("\n", row);
            outlets.sinks()
                .forEach((sink) -> rows.add(new Object[]{ sink, owner, nowMs, row.size(), lines.length(), lines }));
        }
        return rows;
    }

    static Void insert(final Sql sql, final List<Object[]> rows) throws SQLException
    {
        sql.queueBatch(INSERT, rows);
        return null;
    }

    /** Copies the events of the owners in some slots to another shard, where they get new ids in their old order. */
    static Void copy(final Sql source, final List<Integer> slots, final Sql target) throws SQLException
    {
        source.stream("SELECT " + COLUMNS + " FROM store_events WHERE " + StoreSchema.ownersIn(slots) + " ORDER BY id",
            (row) -> target.update(INSERT,
                row.getString(1), row.getLong(2), row.getLong(3), row.getInt(4), row.getInt(5), row.getString(6)));
        return null;
    }

    @Override
    public void append(final List<String> events, final long nowMs)
    {
        final List<Object[]> rows = rowsOfEvents(NO_OWNER, events, nowMs);
        database.write((sql) -> insert(sql, rows));
    }

    @Override
    public List<EventRow> peek(final String sink, final int bytes)
    {
        return database.read((sql) ->
        {
            final List<Integer> lengths = sql.list("SELECT bytes FROM store_events WHERE sink = ? ORDER BY id LIMIT ?",
                (row) -> row.getInt(1), sink, PEEKED_ROWS_MAX);
            int count = 0;
            for (int sum = 0; count < lengths.size() && sum < bytes; count++)
            {
                sum += lengths.get(count);
            }
            return count == 0 ? List.of() :
                sql.list("SELECT id, lines FROM store_events WHERE sink = ? ORDER BY id LIMIT ?",
                    (row) -> new EventRow(row.getLong(1), List.of(row.getString(2).split("\n"))), sink, count);
        });
    }

    @Override
    public void remove(final String sink, final List<EventRow> rows)
    {
        // A run of ids without a gap has no row that the reader has not seen.
        final List<Object[]> runs = new ArrayList<>();
        for (final EventRow row : rows)
        {
            final boolean continues = !runs.isEmpty() && runs.getLast()[1].equals(row.id() - 1);
            runs.add(new Object[]{ continues ? runs.removeLast()[0] : row.id(), row.id() });
        }
        database.write((sql) ->
        {
            sql.batch("DELETE FROM store_events WHERE id BETWEEN ? AND ?", runs);
            return null;
        });
    }

    @Override
    public Backlog backlog(final String sink)
    {
        return database.read((sql) -> sql.first(
            "SELECT sum(events), sum(bytes), min(time_ms) FROM store_events WHERE sink = ?",
            (row) -> new Backlog(row.getLong(1), row.getLong(2), row.getLong(3)), sink));
    }
}
