package io.muster.world.sql;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.ScratchDirectory;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import io.muster.node.time.RunClock;
import org.sqlite.BusyHandler;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/** The file of an SQLite database, which the processes of one machine share. */
final class SqliteFile
{
    private static final int BUSY_MS = 3_000;
    private static final int BUSY_PAUSE_MS = 10;
    private static final long POLL_NS = 250_000;
    private static final int LOG_BYTES_KEPT = 64 << 20;
    /**
     * Holds the pages of the largest group of writes. With the default of 2 MiB, a group writes some pages twice. Each
     * connection has such a cache, so the launch script lowers it on a small machine.
     */
    private static final int CACHE_KIB = Integer.getInteger("muster.sqliteCacheKib", 16 << 10);
    /** A checkpoint copies each page once, however often it has changed. One large group reaches the default. */
    private static final int CHECKPOINT_PAGES = 8_192;
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** SQLite's own pauses grow to 100 ms, so a busy process would keep another one from ever writing. */
    private static final class FrequentPolling extends BusyHandler
    {
        private long sinceNs;

        @Override
        protected int callback(final int attempts)
        {
            sinceNs = attempts == 0 ? RunClock.INSTANCE.nanoTime() : sinceNs;
            LockSupport.parkNanos(POLL_NS);
            return RunClock.INSTANCE.nanoTime() - sinceNs < TimeUnit.MILLISECONDS.toNanos(BUSY_MS) ? 1 : 0;
        }
    }

    private SqliteFile()
    {
    }

    /** Creates an empty file that other users cannot read, unless the file exists. */
    static void create(final Path file)
    {
        try
        {
            final Path directory = file.toAbsolutePath().getParent();
            if (directory != null && !Files.exists(directory))
            {
                DurableFiles.createDirectories(directory);
            }
            FileModes.createFile(file, "rw-rw----");
        }
        catch (final FileAlreadyExistsException ignored)
        {
            // An earlier start or another node has created the file.
        }
        catch (final IOException ex)
        {
            throw ErrorCode.DIRECTORY_UNWRITABLE.exception("cannot create the database " + file + ": " + ex);
        }
    }

    /** Returns a source of connections. They never create the file, so a deleted database does not become empty. */
    static DataSource dataSource(final Path file)
    {
        // The driver unpacks its native library there.
        System.getProperties().putIfAbsent("org.sqlite.tmpdir", ScratchDirectory.ofSystem().toString());
        final SQLiteConfig config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        // The driver has its own lock for each connection.
        config.setOpenMode(SQLiteOpenMode.NOMUTEX);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        // On macOS a plain sync leaves the data in the cache of the disk. Other systems ignore this.
        config.enableFullSync(true);
        config.setBusyTimeout(BUSY_MS);
        config.setJournalSizeLimit(LOG_BYTES_KEPT);
        config.setCacheSize(-CACHE_KIB);
        config.setPragma(SQLiteConfig.Pragma.WAL_AUTOCHECKPOINT, String.valueOf(CHECKPOINT_PAGES));
        config.setGetGeneratedKeys(false);
        config.enforceForeignKeys(true);
        // Otherwise the file keeps what a deleted account has written.
        config.setPragma(SQLiteConfig.Pragma.SECURE_DELETE, "true");
        return new SQLiteDataSource(config)
        {
            @Override
            public SQLiteConnection getConnection(final String user, final String password) throws SQLException
            {
                final SQLiteConnection connection = new SqliteConnection(file.toAbsolutePath(), config);
                BusyHandler.setHandler(connection, new FrequentPolling());
                return connection;
            }
        };
    }

    /** Switches to the write-ahead log. SQLite does not wait if another process does so at the same time. */
    static void useWriteAheadLog(final Sql sql) throws SQLException
    {
        for (int waitedMs = 0; true; waitedMs += BUSY_PAUSE_MS)
        {
            try
            {
                sql.execute("PRAGMA journal_mode = WAL");
                return;
            }
            catch (final SQLException ex)
            {
                if (ex.getErrorCode() != SQLiteErrorCode.SQLITE_BUSY.code || waitedMs >= BUSY_MS)
                {
                    throw ex;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(BUSY_PAUSE_MS));
            }
        }
    }

    /**
     * Returns a hash of the running kernel, the device and the inode. Containers that mount the same file agree on
     * these, although their host names and paths differ. A copy has another inode, and a machine that mounts the file
     * over the network, where SQLite's locks fail, has another kernel.
     */
    static long locationOf(final Path file)
    {
        try
        {
            final String location = (Files.isReadable(BOOT_ID) ? Files.readString(BOOT_ID) : "") +
                Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            return UUID.nameUUIDFromBytes(location.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits() >>> 1;
        }
        catch (final IOException ex)
        {
            throw new DatabaseException(DatabaseException.Failure.AWAY, "cannot read " + file, ex);
        }
    }
}
