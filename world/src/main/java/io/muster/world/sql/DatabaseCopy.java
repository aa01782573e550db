package io.muster.world.sql;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The copy of one SQLite database to PostgreSQL. Call {@link #check}, {@link #copy}, {@link #compare} and
 * {@link #finish}, from one thread. Each throws a {@link CodedException}, and the process may die at any statement.
 * <p>
 * Until the copy is finished, the target has the negative of the source's id. World nodes refuse such a database, and a
 * later run recognizes its own work. The table {@code muster_copy} counts the copied rows of each table, in the
 * transactions that insert them. It also has the digest of the source's table, so a table that has changed between two
 * runs is copied from its first row again.
 */
public final class DatabaseCopy implements AutoCloseable
{
    private static final int BATCH_ROWS_MAX = 2_048;
    /** A batch ends with the row that exceeds this size. */
    private static final int BATCH_BYTES_MAX = 1 << 20;

    private final Map<CopiedTable, CopiedTable.Digest> digests = new HashMap<>();
    private final CopySource source;
    private final SqlDatabase target;
    private final BiConsumer<String, Object[]> edit;
    private final Progress progress;

    private boolean wasFinished;

    /** Receives the progress of a step, for each row or batch. The total is 0 while it is unknown. */
    @FunctionalInterface
    public interface Progress
    {
        void update(String step, long rows, long totalRows);
    }

    /** @param edit receives the name of a table and each of its rows in the source, and may change the values. */
    public DatabaseCopy(
        final CopySource source,
        final DatabaseUrl targetUrl,
        final String password,
        final BiConsumer<String, Object[]> edit,
        final Progress progress)
    {
        this.source = source;
        this.target = new SqlDatabase(targetUrl, password, 1);
        this.edit = edit;
        this.progress = progress;
    }

    /** Reads the whole source, and refuses a target with other data. Changes nothing. */
    public void check()
    {
        wasFinished = onTarget(false, this::isFinished);
        for (final CopiedTable table : source.tables)
        {
            final CopiedTable.Digest digest = new CopiedTable.Digest();
            final String step = "reading " + table.name();
            scan(table, 0, (values) ->
            {
                digest.add(values);
                progress.update(step, digest.rows, 0);
            });
            digests.put(table, digest);
        }
        final String difference = wasFinished ? difference() : null;
        if (difference != null)
        {
            throw occupied("is a finished copy, and one side has changed since: " + difference);
        }
    }

    private boolean isFinished(final Sql sql) throws SQLException
    {
        final int version = source.schema.versionOf(sql, target.url());
        if (version == 0)
        {
            final List<String> names = Schema.tablesOf(sql);
            source.tables.stream().map(CopiedTable::name).filter(names::contains).findFirst().ifPresent((name) ->
            {
                throw occupied("has a table " + name + " already");
            });
            return false;
        }
        final long id = source.schema.storedId(sql);
        if (id == source.id() && version > source.version)
        {
            throw occupied("is a finished copy, and one side has changed since: the copy has a later schema");
        }
        if (Math.abs(id) != source.id() || version > source.version || id > 0 && version < source.version)
        {
            throw occupied("has other data of the schema " + source.schema.name() + " than " + source.url);
        }
        return id > 0;
    }

    private CodedException occupied(final String finding)
    {
        return ErrorCode.COPY_TARGET_OCCUPIED.exception(target.url() + " " + finding);
    }

    /** Creates the tables at the version of the source, and inserts the missing rows. @return their number. */
    public long copy()
    {
        if (wasFinished)
        {
            return 0;
        }
        onTarget(true, this::claim);
        return source.tables.stream().mapToLong(this::copy).sum();
    }

    private Void claim(final Sql sql) throws SQLException
    {
        // Two URLs of one run may be the same database, which the first check cannot see.
        if (isFinished(sql))
        {
            throw occupied("has been filled by another process");
        }
        source.schema.migrate(sql, target.url(), source.version);
        final List<String> names = Schema.tablesOf(sql);
        source.tables.stream().filter((table) -> !names.contains(table.name())).findFirst().ifPresent((table) ->
        {
            throw ErrorCode.COPY_SOURCE_UNUSABLE.exception(
                source.url + " has the table " + table.name() + ", which is not Muster's");
        });
        setId(sql, -source.id());
        sql.execute("CREATE TABLE IF NOT EXISTS muster_copy " +
            "(name text PRIMARY KEY, digest bigint NOT NULL, copied bigint NOT NULL)");
        return null;
    }

    private void setId(final Sql sql, final long id) throws SQLException
    {
        sql.update("UPDATE muster_schema SET id = ? WHERE name = ?", id, source.schema.name());
    }

    private long copy(final CopiedTable table)
    {
        final long earlierRows = onTarget(true, (sql) -> resume(sql, table));
        final PendingRows batch = new PendingRows(table, earlierRows);
        scan(table, earlierRows, batch::add);
        batch.insert();
        // Without statistics, the audit and the first players could get plans that read whole tables.
        onTarget(true, (sql) -> sql.update("ANALYZE " + table.name()));
        return batch.copiedRows - earlierRows;
    }

    /** Returns the number of rows that the target keeps. */
    private long resume(final Sql sql, final CopiedTable table) throws SQLException
    {
        final long digest = digests.get(table).sum;
        final Long copied = sql.first("SELECT copied FROM muster_copy WHERE name = ? AND digest = ?",
            (row) -> row.getLong(1), table.name(), digest);
        if (copied != null)
        {
            return copied;
        }
        sql.execute("TRUNCATE " + table.name());
        forget(sql, table);
        sql.update("INSERT INTO muster_copy VALUES (?, ?, 0)", table.name(), digest);
        return 0;
    }

    private static int forget(final Sql sql, final CopiedTable table) throws SQLException
    {
        return sql.update("DELETE FROM muster_copy WHERE name = ?", table.name());
    }

    private void scan(final CopiedTable table, final long skippedRows, final Consumer<Object[]> consumer)
    {
        source.read((sql) ->
        {
            sql.stream(table.select() + " ORDER BY " + table.key() + " LIMIT -1 OFFSET " + skippedRows, (row) ->
            {
                final Object[] values = table.valuesOf(row);
                edit.accept(table.name(), values);
                consumer.accept(values);
            });
            return null;
        });
    }

    /** Reads the whole target, and compares it with the source. @return the number of rows. */
    public long compare()
    {
        final String difference = wasFinished ? null : difference();
        if (difference != null)
        {
            throw ErrorCode.COPY_STOPPED.exception(target.url() + " differs from the source: " + difference);
        }
        return digests.values().stream().mapToLong((digest) -> digest.rows).sum();
    }

    /** Returns null if all tables are equal. The next run copies a table that differs again. */
    private String difference()
    {
        for (final CopiedTable table : source.tables)
        {
            final CopiedTable.Digest expected = digests.get(table);
            final CopiedTable.Digest found = onTarget(false, (sql) -> digestOf(sql, table, expected.rows));
            if (found.rows != expected.rows || found.sum != expected.sum)
            {
                if (!wasFinished)
                {
                    onTarget(true, (sql) -> forget(sql, table));
                }
                return table.name() + " has " +
                    (found.rows == expected.rows ? "other values" : found.rows + " rows instead of " + expected.rows);
            }
        }
        return null;
    }

    private CopiedTable.Digest digestOf(final Sql sql, final CopiedTable table, final long rows) throws SQLException
    {
        final CopiedTable.Digest digest = new CopiedTable.Digest();
        final String step = "comparing " + table.name();
        sql.stream(table.select(), (row) ->
        {
            digest.add(table.valuesOf(row));
            progress.update(step, digest.rows, rows);
        });
        return digest;
    }

    /** Gives the target the sequences and the id of the source. World nodes accept it from then on. */
    public void finish()
    {
        if (!wasFinished)
        {
            onTarget(true, (sql) ->
            {
                for (final CopiedTable table : source.tables)
                {
                    continueSequence(sql, table);
                    forget(sql, table);
                }
                setId(sql, source.id());
                if (sql.first("SELECT id FROM muster_schema WHERE id < 0", (row) -> true) == null)
                {
                    sql.execute("DROP TABLE muster_copy");
                }
                return null;
            });
        }
    }

    /** The last id may belong to a deleted row, and is still not used again. */
    private void continueSequence(final Sql sql, final CopiedTable table) throws SQLException
    {
        final Long lastId = source.read((from) -> !Schema.tablesOf(from).contains("sqlite_sequence") ? null :
            from.first("SELECT seq FROM sqlite_sequence WHERE name = ? AND seq > 0", (row) -> row.getLong(1),
            table.name()));
        if (lastId != null)
        {
            sql.first("SELECT setval(pg_get_serial_sequence(?, ?), ?)", (row) -> true,
                table.name(), table.key(), lastId);
        }
    }

    private <T> T onTarget(final boolean isWrite, final SqlDatabase.Work<T> work)
    {
        try
        {
            return isWrite ? target.write(work) : target.read(work);
        }
        catch (final DatabaseException ex)
        {
            final ErrorCode code = ex.failure() == DatabaseException.Failure.PASSWORD_WRONG ||
                ex.getCause() instanceof SQLException cause && SqlErrors.isUnusable(cause) ?
                ErrorCode.COPY_TARGET_UNUSABLE : ErrorCode.COPY_STOPPED;
            throw code.exception(ex.getMessage(), ex);
        }
    }

    /** Closes the target, but not the source. */
    @Override
    public void close()
    {
        target.close();
    }

    /** The rows of a table that are inserted in the next transaction. */
    private final class PendingRows
    {
        private final List<Object[]> rows = new ArrayList<>();
        private final CopiedTable table;

        private long copiedRows;
        private long bytes;

        PendingRows(final CopiedTable table, final long copiedRows)
        {
            this.table = table;
            this.copiedRows = copiedRows;
        }

        void add(final Object[] values)
        {
            rows.add(values);
            for (final Object value : values)
            {
                bytes += value instanceof byte[] array ? array.length : value instanceof String s ? s.length() : 0;
            }
            if (rows.size() == BATCH_ROWS_MAX || bytes > BATCH_BYTES_MAX)
            {
                insert();
            }
        }

        void insert()
        {
            onTarget(true, (sql) ->
            {
                sql.batch(table.insert(), rows);
                return sql.update(
                    "UPDATE muster_copy SET copied = ? WHERE name = ?", copiedRows + rows.size(), table.name());
            });
            copiedRows += rows.size();
            rows.clear();
            bytes = 0;
            progress.update("copying " + table.name(), copiedRows, digests.get(table).rows);
        }
    }
}
