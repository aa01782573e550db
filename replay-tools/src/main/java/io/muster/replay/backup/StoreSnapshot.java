package io.muster.replay.backup;

import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * All SQLite databases of a directory as they were at one moment, while world nodes continue to write.
 * <p>
 * A slot that moves between two shards could be missing from copies that are taken one after the other. So the write
 * locks of all databases are held together, for as long as it takes to begin a read transaction in each. The copies
 * then equal the files after a power cut at that moment, from which the world nodes recover anyway.
 */
final class StoreSnapshot implements AutoCloseable
{
    /** Writers of the databases that are locked already wait this long at most. */
    private static final int LOCK_WAIT_MS = 250;
    private static final int LOCK_ATTEMPTS_MAX = 120;

    private final Map<Path, SQLiteConnection> readers = new LinkedHashMap<>();

    private StoreSnapshot()
    {
    }

    /**
     * Copies and checks the databases.
     *
     * @param target a directory that is created if there are databases.
     * @return the ids of the databases.
     * @throws CodedException STORE_NOT_COPIED.
     */
    static Set<Long> copy(final StoreFiles source, final Path target, final Consumer<String> progress)
        throws IOException
    {
        final Set<Long> ids = new HashSet<>();
        try (StoreSnapshot snapshot = take(source))
        {
            for (final Path database : snapshot.readers.keySet())
            {
                final Path copy = Files.createDirectories(target).resolve(database.getFileName());
                progress.accept("copying " + database);
                snapshot.copy(database, copy);
                progress.accept("checking the copy of " + database.getFileName());
                ids.addAll(check(database, copy));
                rewriteAccounts(copy);
            }
        }
        catch (final SQLException ex)
        {
            throw ErrorCode.STORE_NOT_COPIED.exception(source.dir() + ": " + ex.getMessage(), ex);
        }
        return ids;
    }

    private static StoreSnapshot take(final StoreFiles source) throws IOException, SQLException
    {
        for (int attempt = 0; attempt < LOCK_ATTEMPTS_MAX; attempt++)
        {
            final StoreSnapshot snapshot = new StoreSnapshot();
            boolean isTaken = false;
            try
            {
                isTaken = snapshot.begin(source);
                if (isTaken)
                {
                    return snapshot;
                }
            }
            catch (final SQLException ex)
            {
                if (ex.getErrorCode() != SQLiteErrorCode.SQLITE_BUSY.code)
                {
                    throw ex;
                }
            }
            finally
            {
                if (!isTaken)
                {
                    snapshot.close();
                }
            }
            Await.delay(LOCK_WAIT_MS);
        }
        throw ErrorCode.STORE_NOT_COPIED.exception("the databases in " + source.dir() + " were locked for a minute");
    }

    /** Returns false if a shard was added meanwhile. */
    private boolean begin(final StoreFiles source) throws IOException, SQLException
    {
        final List<Path> files = source.files();
        final List<Path> databases = source.databases();
        final List<Connection> lockers = new ArrayList<>();
        try
        {
            for (final Path database : databases)
            {
                readers.put(database, connect(database));
                lockers.add(connect(database));
            }
            for (final Connection locker : lockers)
            {
                query(locker, "BEGIN IMMEDIATE");
            }
            for (final Connection reader : readers.values())
            {
                query(reader, "BEGIN");
                query(reader, "SELECT count(*) FROM sqlite_schema");
            }
            return files.equals(source.files());
        }
        finally
        {
            closeAll(lockers);
        }
    }

    private void copy(final Path database, final Path copy) throws IOException, SQLException
    {
        // The accounts contain the hashes of passwords.
        FileModes.createFile(copy, FileModes.PRIVATE_FILE);
        final int result = readers.get(database).getDatabase().backup("main", copy.toAbsolutePath().toString(), null);
        if (result != SQLiteErrorCode.SQLITE_OK.code)
        {
            throw new SQLException(database.getFileName() + ": " + SQLiteErrorCode.getErrorCode(result));
        }
    }

    /** Reads every page and index of a copy, and returns the ids of the schemas in the copy. */
    private static List<Long> check(final Path database, final Path copy) throws SQLException
    {
        try (Connection connection = connect(copy))
        {
            final List<String> problems = query(connection, "PRAGMA integrity_check(3)");
            if (!problems.equals(List.of("ok")))
            {
                throw new SQLException(database.getFileName() + " is damaged: " + String.join("; ", problems));
            }
            return query(connection, "SELECT name FROM sqlite_schema").contains("muster_schema") ?
                query(connection, "SELECT id FROM muster_schema").stream().map(Long::valueOf).toList() : List.of();
        }
    }

    /** Unused parts of pages may still have the addresses of accounts that were deleted. */
    private static void rewriteAccounts(final Path copy) throws IOException, SQLException
    {
        final Path clean = copy.resolveSibling(copy.getFileName() + DurableFiles.PARTIAL);
        try (Connection connection = connect(copy))
        {
            if (!query(connection, "SELECT name FROM sqlite_schema").contains("account_credentials"))
            {
                return;
            }
            FileModes.createFile(clean, FileModes.PRIVATE_FILE);
            try (PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?"))
            {
                vacuum.setString(1, clean.toAbsolutePath().toString());
                vacuum.execute();
            }
        }
        Files.delete(copy);
        DurableFiles.rename(clean, copy);
    }

    private static SQLiteConnection connect(final Path database) throws SQLException
    {
        final SQLiteConfig config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        config.setBusyTimeout(LOCK_WAIT_MS);
        return (SQLiteConnection)config.createConnection("jdbc:sqlite:" + database.toAbsolutePath().toUri());
    }

    /** Runs a statement, and returns the first column of its rows, if it has any. */
    private static List<String> query(final Connection connection, final String sql) throws SQLException
    {
        final List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null)
        {
            while (rows != null && rows.next())
            {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private static void closeAll(final Collection<? extends Connection> connections) throws SQLException
    {
        for (final Connection connection : connections)
        {
            connection.close();
        }
    }

    @Override
    public void close() throws SQLException
    {
        closeAll(readers.values());
    }
}
