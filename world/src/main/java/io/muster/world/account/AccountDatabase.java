package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;
import io.muster.world.sql.Sql;
import io.muster.world.sql.SqlDatabase;
import org.agrona.concurrent.status.AtomicCounter;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Runs transactions on the database of accounts without blocking the caller. While the database is away, every request
 * fails at once with ACCOUNTS_AWAY, until {@link #reconnect} succeeds.
 * <p>
 * SQLite has one writer, which waits for the disk once for each transaction. So the writes that wait are committed
 * together. PostgreSQL groups the commits of several connections by itself.
 */
final class AccountDatabase implements AutoCloseable
{
    /** Reads that wait, and writes that wait. Further requests are refused with AUTH_BUSY. */
    private static final int WAITING_MAX = 4_096;
    private static final int GROUP_MAX = 128;
    private static final int READERS = 2;
    private static final int SERVER_WRITERS = 4;
    private static final long CLOSE_WAIT_MS = 1_000;

    private final BlockingQueue<Transaction<?>> reads = new ArrayBlockingQueue<>(WAITING_MAX);
    private final BlockingQueue<Transaction<?>> writes = new ArrayBlockingQueue<>(WAITING_MAX);
    private final List<Thread> threads = new ArrayList<>();
    private final SqlDatabase database;
    private final boolean isSqlite;
    private final AtomicCounter away;
    private final Consumer<String> warnings;

    private volatile IntSupplier level = () -> Schema.FIRST_LEVEL;
    private volatile long id;
    private volatile boolean isClosed;
    private boolean isReported;

    AccountDatabase(
        final DatabaseUrl url, final String password, final Counters counters, final Consumer<String> warnings)
    {
        this.warnings = warnings;
        isSqlite = url.product() == DatabaseUrl.Product.SQLITE;
        final int writers = isSqlite ? 1 : SERVER_WRITERS;
        database = new SqlDatabase(url, password, READERS + writers + 1, () -> level.getAsInt());
        away = counters.counter("accounts_away", "1 while the database of accounts cannot be reached");
        away.set(1);
        for (int i = 0; i < READERS + writers; i++)
        {
            final boolean isWriter = i >= READERS;
            threads.add(BoundedPool.daemons(isWriter ? "accounts-write" : "accounts-read")
                .newThread(() -> serve(isWriter)));
        }
        threads.forEach(Thread::start);
    }

    void followLevel(final IntSupplier inForce)
    {
        level = inForce;
    }

    /** Returns the id of the database, or 0 if it has never been reached. */
    long id()
    {
        return id;
    }

    long locationId()
    {
        return database.locationId();
    }

    boolean isAway()
    {
        return away.get() != 0;
    }

    /**
     * Tries to reach the database, and migrates it the first time. This method blocks.
     *
     * @throws CodedException if the first contact shows a wrong password, a newer schema or foreign contents.
     */
    void reconnect()
    {
        try
        {
            final Long found = id == 0 ? Long.valueOf(database.migrate(AccountTables.SCHEMA)) :
                database.write((sql) -> sql.first(
                "SELECT id FROM muster_schema WHERE name = ?", (row) -> row.getLong(1), AccountTables.SCHEMA.name()));
            if (found != null)
            {
                id = found;
                onReached();
            }
        }
        catch (final DatabaseException ex)
        {
            onAway(ex);
        }
    }

    private synchronized void onReached()
    {
        away.set(0);
        if (isReported)
        {
            isReported = false;
            warnings.accept("the database of accounts is back");
        }
    }

    private synchronized void onAway(final DatabaseException cause)
    {
        away.set(1);
        if (!isReported && !isClosed)
        {
            isReported = true;
            warnings.accept(ErrorCode.ACCOUNTS_AWAY.exception(cause.getMessage()).getMessage());
        }
    }

    <T> CompletableFuture<T> read(final SqlDatabase.Work<T> work)
    {
        return submit(reads, new Transaction<>(work));
    }

    /** Runs statements that change something. An {@link AccountRefusal} rolls them back. */
    <T> CompletableFuture<T> write(final SqlDatabase.Work<T> work)
    {
        return submit(writes, new Transaction<>(work));
    }

    private <T> CompletableFuture<T> submit(final BlockingQueue<Transaction<?>> queue, final Transaction<T> transaction)
    {
        if (isAway() || isClosed)
        {
            transaction.fail(new AccountRefusal(RefusalCode.ACCOUNTS_AWAY));
        }
        else if (!queue.offer(transaction))
        {
            transaction.fail(new AccountRefusal(RefusalCode.AUTH_BUSY));
        }
        return transaction.future;
    }

    private void serve(final boolean isWriter)
    {
        final BlockingQueue<Transaction<?>> queue = isWriter ? writes : reads;
        try
        {
            while (!isClosed)
            {
                final List<Transaction<?>> group = new ArrayList<>(List.of(queue.take()));
                queue.drainTo(group, isWriter && isSqlite ? GROUP_MAX - 1 : 0);
                run(group, isWriter);
            }
        }
        catch (final InterruptedException closed)
        {
            Thread.currentThread().interrupt();
        }
    }

    private void run(final List<Transaction<?>> group, final boolean isWriter)
    {
        final SqlDatabase.Work<Void> work = (sql) ->
        {
            for (final Transaction<?> transaction : group)
            {
                transaction.run(sql, group.size() > 1);
            }
            return null;
        };
        try
        {
            AccountRefusal.require(!isAway(), RefusalCode.ACCOUNTS_AWAY);
            if (isWriter)
            {
                database.write(work);
            }
            else
            {
                database.read(work);
            }
            group.forEach(Transaction::complete);
        }
        catch (final RuntimeException ex)
        {
            final RuntimeException error = ex instanceof DatabaseException failed ? onFailed(failed) : ex;
            group.forEach((transaction) -> transaction.fail(error));
        }
    }

    private RuntimeException onFailed(final DatabaseException error)
    {
        final DatabaseException.Failure failure = error.failure();
        if (error.isRejected())
        {
            return failure == DatabaseException.Failure.DUPLICATE_KEY ? AccountRefusal.overtaken() : error;
        }
        // The lock of a row stops one account, but the lock of a file stops all of them.
        if (failure == DatabaseException.Failure.CONTENDED && !isSqlite)
        {
            return new AccountRefusal(RefusalCode.AUTH_BUSY);
        }
        onAway(error);
        return new AccountRefusal(RefusalCode.ACCOUNTS_AWAY);
    }

    @Override
    public void close()
    {
        isClosed = true;
        threads.forEach(Thread::interrupt);
        try
        {
            for (final Thread thread : threads)
            {
                thread.join(CLOSE_WAIT_MS);
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        Stream.concat(reads.stream(), writes.stream())
            .forEach((transaction) -> transaction.fail(new AccountRefusal(RefusalCode.ACCOUNTS_AWAY)));
        database.close();
    }

    private static final class Transaction<T>
    {
        private final CompletableFuture<T> future = new CompletableFuture<>();
        private final SqlDatabase.Work<T> work;

        private T result;
        private AccountRefusal refusal;

        Transaction(final SqlDatabase.Work<T> work)
        {
            this.work = work;
        }

        /** In a group, a refusal must not roll back the work of the others. */
        void run(final Sql sql, final boolean isInGroup) throws SQLException
        {
            if (!isInGroup)
            {
                result = work.run(sql);
                return;
            }
            refusal = null;
            sql.execute("SAVEPOINT request");
            try
            {
                result = work.run(sql);
            }
            catch (final AccountRefusal ex)
            {
                refusal = ex;
                sql.execute("ROLLBACK TO request");
            }
            sql.execute("RELEASE request");
        }

        void complete()
        {
            if (refusal == null)
            {
                future.complete(result);
            }
            else
            {
                fail(refusal);
            }
        }

        void fail(final RuntimeException error)
        {
            future.completeExceptionally(error);
        }
    }
}
