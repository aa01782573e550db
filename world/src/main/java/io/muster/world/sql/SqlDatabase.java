package io.muster.world.sql;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.muster.node.disk.FileIdentity;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.time.RunClock;
import io.muster.world.sql.DatabaseException.Failure;
import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * The connections to one SQLite file or PostgreSQL database. Any thread may use them. The constructor does not connect:
 * call {@link #migrate} first, and again for as long as it reports that the database is away.
 */
public final class SqlDatabase implements AutoCloseable
{
    private static final int ATTEMPTS_MAX = 3;
    private static final int CONNECTION_WAIT_MS = 2_000;
    private static final int VALIDATION_MS = 1_000;

    private final DatabaseUrl url;
    private final Supplier<String> password;
    /** Null for SQLite. */
    private final PostgresServer server;
    private final int connectionsMax;
    private final boolean isSqlite;
    private final String writeBeginning;
    private final String readBeginning;
    private final IntSupplier level;
    /** Threads of this process queue here, because SQLite lets a writer wait for the file by polling. */
    private final Lock sqliteWriter = new ReentrantLock(true);

    /** Guarded by that lock. */
    private Connection writer;
    private HikariDataSource pool;
    private boolean isClosed;
    /** The file of SQLite since the first migration. */
    private volatile FileIdentity file;
    private volatile Migration migration;

    /** The body of a transaction. It runs again after contention, so it must change nothing but the database. */
    @FunctionalInterface
    public interface Work<T>
    {
        T run(Sql sql) throws SQLException;
    }

    /** Creates connections that apply no step of a later feature level. */
    public SqlDatabase(final DatabaseUrl url, final String password, final int connectionsMax)
    {
        this(url, () -> password, connectionsMax, () -> Schema.FIRST_LEVEL);
    }

    /**
     * @param password       returns the present password, which is empty for none.
     * @param connectionsMax the number of threads that use the database at the same time.
     * @param level          returns the feature level in force, on any thread. Its steps precede the next transaction.
     * @throws CodedException DATABASE_URL_INVALID if the URL is not one of an SQL database.
     */
    public SqlDatabase(
        final DatabaseUrl url, final Supplier<String> password, final int connectionsMax, final IntSupplier level)
    {
        if (url.product() == DatabaseUrl.Product.COUCHBASE)
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + " is neither SQLite nor PostgreSQL");
        }
        this.url = url;
        this.password = password;
        this.connectionsMax = connectionsMax;
        this.level = level;
        isSqlite = url.product() == DatabaseUrl.Product.SQLITE;
        server = isSqlite ? null : new PostgresServer(url);
        writeBeginning = isSqlite ? "BEGIN IMMEDIATE" : server.beginning(true);
        readBeginning = isSqlite ? "BEGIN" : server.beginning(false);
    }

    public DatabaseUrl url()
    {
        return url;
    }

    /**
     * Creates the tables of the first feature level, in one transaction. Several nodes may do so at the same time.
     *
     * @return the random id that the database got when it was created, from 1 to 2^53 - 1.
     * @throws CodedException    DATABASE_TOO_NEW, DATABASE_UNUSABLE, DATABASE_PASSWORD_WRONG or COPY_UNFINISHED;
     *                           nothing was changed.
     * @throws DatabaseException if a later attempt may succeed.
     */
    public long migrate(final Schema schema)
    {
        if (isSqlite)
        {
            SqliteFile.create(url.file());
        }
        try (Connection connection = dataSource().getConnection())
        {
            connection.setAutoCommit(isSqlite);
            if (isSqlite)
            {
                // The journal mode is stored in the file, so a foreign file must be refused before.
                transact(connection, false, (sql) -> schema.versionOf(sql, url));
                SqliteFile.useWriteAheadLog(new Sql(connection, true));
                file = FileIdentity.of(url.file()).orElse(null);
            }
            final int version = schema.versionAt(Schema.FIRST_LEVEL);
            migration = transact(connection, true, (sql) ->
            {
                final long id = schema.migrate(sql, url, version);
                if (id < 0)
                {
                    throw ErrorCode.COPY_UNFINISHED.exception(url + " has only a part of the " + schema.name());
                }
                return new Migration(schema, id, schema.storedVersion(sql));
            });
            return migration.id();
        }
        catch (final SQLException ex)
        {
            final DatabaseException error = SqlErrors.of(url, ex, false);
            if (error.failure() == Failure.PASSWORD_WRONG)
            {
                throw ErrorCode.DATABASE_PASSWORD_WRONG.exception(error.getMessage());
            }
            throw SqlErrors.isUnusable(ex) ? ErrorCode.DATABASE_UNUSABLE.exception(error.getMessage()) : error;
        }
    }

    /** Returns a number that identifies the machine and the file of SQLite, but not a copy; 0 for a server. */
    public long locationId()
    {
        return isSqlite ? SqliteFile.locationOf(url.file()) : 0;
    }

    /**
     * Empties the write-ahead log of SQLite, which still has the earlier forms of deleted rows.
     *
     * @return false if a reader, such as a backup, needs the log.
     * @throws DatabaseException if the database fails.
     */
    public boolean emptyLog()
    {
        if (!isSqlite)
        {
            return true;
        }

        sqliteWriter.lock();
        try (Connection connection = pool().getConnection())
        {
            // Only the second form waits for readers, and keeps the writers out meanwhile.
            final Sql sql = new Sql(connection, true);
            return sql.first("PRAGMA wal_checkpoint(PASSIVE)", (row) -> row.getInt(2) == row.getInt(3)) &&
                sql.first("PRAGMA wal_checkpoint(TRUNCATE)", (row) -> row.getInt(1) == 0);
        }
        catch (final SQLException ex)
        {
            throw SqlErrors.of(url, ex, false);
        }
        finally
        {
            sqliteWriter.unlock();
        }
    }

    /**
     * Runs queries on one snapshot.
     *
     * @throws DatabaseException if the database fails.
     */
    public <T> T read(final Work<T> work)
    {
        applyDueSteps();
        return attempt(false, work);
    }

    /**
     * Runs statements in one transaction, which is on the disk when this method returns. PostgreSQL reads what is
     * committed, so the work must lock the rows on which it relies. Any exception rolls the transaction back.
     *
     * @throws DatabaseException if the database fails.
     */
    public <T> T write(final Work<T> work)
    {
        applyDueSteps();
        return writeInTurn(work);
    }

    private void applyDueSteps()
    {
        final Migration last = migration;
        if (last != null && last.version() < last.schema().steps().size())
        {
            final int dueVersion = last.schema().versionAt(level.getAsInt());
            if (last.version() < dueVersion)
            {
                migration = writeInTurn((sql) -> last.advance(sql, url, dueVersion));
            }
        }
    }

    private <T> T writeInTurn(final Work<T> work)
    {
        if (!isSqlite)
        {
            return attempt(true, work);
        }
        sqliteWriter.lock();
        try
        {
            return attempt(true, work);
        }
        finally
        {
            sqliteWriter.unlock();
        }
    }

    private <T> T attempt(final boolean isWrite, final Work<T> work)
    {
        return attempt(isWrite, work, RunClock.INSTANCE::wasHeldUp);
    }

    /** The timeouts of the pool, the driver and PostgreSQL count a pause, which is no outage of the database. */
    <T> T attempt(final boolean isWrite, final Work<T> work, final LongPredicate wasHeldUp)
    {
        for (int attempt = 1; true; attempt++)
        {
            final long pausedNs = RunClock.INSTANCE.pausedNs();
            try
            {
                return isWrite && isSqlite ? transactAsWriter(work) : transactInPool(isWrite, work);
            }
            catch (final SQLException ex)
            {
                final DatabaseException error = SqlErrors.of(url, ex, false);
                // On a busy machine, a connection with TLS and a password may take longer without any failure.
                final boolean isConnecting = ex instanceof SQLTransientConnectionException && ex.getCause() == null;
                final boolean isLate = error.failure() == Failure.AWAY && wasHeldUp.test(pausedNs);
                if (error.failure() != Failure.CONTENDED && !isConnecting && !isLate || attempt == ATTEMPTS_MAX)
                {
                    throw dropConnectionsAfter(error);
                }
            }
            catch (final DatabaseException ex)
            {
                throw dropConnectionsAfter(ex);
            }
        }
    }

    private <T> T transactInPool(final boolean isWrite, final Work<T> work) throws SQLException
    {
        try (Connection connection = pool().getConnection())
        {
            return transact(connection, isWrite, work);
        }
    }

    /** A connection to SQLite loses its cache of pages whenever another one writes. So all writes use the same. */
    private <T> T transactAsWriter(final Work<T> work) throws SQLException
    {
        final HikariDataSource open = pool();
        writer = writer == null || writer.isClosed() ? open.getConnection() : writer;
        return transact(writer, true, work);
    }

    /**
     * After a failover, the connections of the pool lead to a dead server or to a standby, which accepts reads. A pool
     * without connections is replaced, since its pauses between attempts to connect grow to five seconds.
     */
    private synchronized DatabaseException dropConnectionsAfter(final DatabaseException error)
    {
        if (!isSqlite && pool != null && !isClosed && !error.isRejected() && error.failure() != Failure.CONTENDED)
        {
            final HikariPoolMXBean connections = pool.getHikariPoolMXBean();
            if (connections.getTotalConnections() == 0 && connections.getThreadsAwaitingConnection() == 0)
            {
                // Closing waits for an attempt to connect.
                final Thread closer = new Thread(pool::close, "database-close");
                closer.setDaemon(true);
                closer.start();
                pool = null;
            }
            else
            {
                connections.softEvictConnections();
            }
        }
        return error;
    }

    private <T> T transact(final Connection connection, final boolean isWrite, final Work<T> work) throws SQLException
    {
        final Sql sql = new Sql(connection, isSqlite, migration);
        boolean isCommitted = false;
        try
        {
            sql.queue(isWrite ? writeBeginning : readBeginning);
            final T result = work.run(sql);
            requireSameFile();
            commit(connection, sql, isWrite);
            isCommitted = true;
            return result;
        }
        finally
        {
            if (!isCommitted)
            {
                rollBack(connection, sql);
            }
        }
    }

    /**
     * With a write-ahead log SQLite commits to a deleted file without an error. The database is away instead, so the
     * writes stay in the spools, and a file that was only moved can be moved back.
     */
    private void requireSameFile()
    {
        Optional.ofNullable(file).flatMap(FileIdentity::loss).ifPresent((loss) ->
        {
            throw new DatabaseException(Failure.AWAY, loss.getMessage(), loss);
        });
    }

    /** On PostgreSQL the commit travels with the queued statements, and does not run if one of them fails. */
    private void commit(final Connection connection, final Sql sql, final boolean isWrite) throws SQLException
    {
        try
        {
            sql.queue("COMMIT");
            sql.flush();
            if (!isSqlite)
            {
                // Sends nothing, but the pool then knows that the transaction has ended.
                connection.commit();
            }
        }
        catch (final SQLException ex)
        {
            final DatabaseException error = SqlErrors.of(url, ex, isWrite);
            if (error.failure() == Failure.UNKNOWN)
            {
                throw error;
            }
            throw ex;
        }
    }

    private void rollBack(final Connection connection, final Sql sql)
    {
        try
        {
            if (isSqlite)
            {
                sql.execute("ROLLBACK");
            }
            else
            {
                connection.rollback();
            }
        }
        catch (final SQLException ignored)
        {
            // The database has ended the transaction itself, or the connection is broken and leaves the pool.
        }
    }

    private synchronized HikariDataSource pool() throws SQLException
    {
        if (isClosed)
        {
            throw new SQLException("the connections are closed");
        }
        if (pool == null)
        {
            final HikariConfig config = new HikariConfig();
            config.setDataSource(dataSource());
            config.setAutoCommit(isSqlite);
            config.setMaximumPoolSize(connectionsMax + (isSqlite ? 1 : 0));
            config.setMinimumIdle(0);
            config.setConnectionTimeout(CONNECTION_WAIT_MS);
            config.setValidationTimeout(VALIDATION_MS);
            config.setInitializationFailTimeout(-1);
            pool = new HikariDataSource(config);
        }
        return pool;
    }

    private DataSource dataSource()
    {
        return isSqlite ? SqliteFile.dataSource(url.file()) : server.dataSource(password);
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        if (sqliteWriter.tryLock())
        {
            CloseHelper.quietClose(writer);
            writer = null;
            sqliteWriter.unlock();
        }
        if (pool != null)
        {
            pool.close();
        }
    }
}
