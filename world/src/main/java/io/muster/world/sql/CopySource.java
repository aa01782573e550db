package io.muster.world.sql;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.CloseHelper;

import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** An SQLite database that is read for a copy. No other connection can use the file until it is closed. */
public final class CopySource implements AutoCloseable
{
    final DatabaseUrl url;
    final Schema schema;
    final int version;
    /** All tables that the file has, so the step of a later release needs no change of the copy. */
    final List<CopiedTable> tables = new ArrayList<>();

    private final long id;

    private Connection connection;

    /** @throws CodedException COPY_SOURCE_IN_USE, COPY_SOURCE_UNUSABLE, DATABASE_UNUSABLE or DATABASE_TOO_NEW. */
    public CopySource(final DatabaseUrl url, final Schema schema)
    {
        this.url = url;
        this.schema = schema;
        if (!Files.isRegularFile(url.file()))
        {
            throw ErrorCode.COPY_SOURCE_UNUSABLE.exception("there is no file " + url.file().toAbsolutePath());
        }
        try
        {
            version = read(this::lock);
            id = read(schema::storedId);
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    /** With a write-ahead log each connection has a shared lock, also an idle one, so this finds every running node. */
    private int lock(final Sql sql) throws SQLException
    {
        sql.execute("PRAGMA locking_mode = EXCLUSIVE");
        sql.execute("BEGIN EXCLUSIVE");
        final int found = schema.versionOf(sql, url);
        if (found == 0)
        {
            throw ErrorCode.COPY_SOURCE_UNUSABLE.exception(url + " is empty");
        }
        for (final String name : sql.list("SELECT name FROM sqlite_schema WHERE type = 'table' AND " +
            "name <> 'muster_schema' AND name NOT GLOB 'sqlite_*' ORDER BY rowid", (row) -> row.getString(1)))
        {
            tables.add(CopiedTable.of(sql, name));
        }
        return found;
    }

    /** Returns the random id of the database. */
    public long id()
    {
        return id;
    }

    /** Runs queries. @throws CodedException COPY_SOURCE_IN_USE or COPY_SOURCE_UNUSABLE. */
    public <T> T read(final SqlDatabase.Work<T> work)
    {
        try
        {
            if (connection == null)
            {
                connection = SqliteFile.dataSource(url.file()).getConnection();
            }
            return work.run(new Sql(connection, true));
        }
        catch (final SQLException ex)
        {
            final DatabaseException error = SqlErrors.of(url, ex, false);
            throw error.failure() == DatabaseException.Failure.CONTENDED ?
                ErrorCode.COPY_SOURCE_IN_USE.exception("another process has opened " + url.file().toAbsolutePath()) :
                ErrorCode.COPY_SOURCE_UNUSABLE.exception(error.getMessage(), ex);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(connection);
    }
}
