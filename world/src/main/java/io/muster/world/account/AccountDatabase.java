package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.ClusterRules;
import io.muster.node.status.Counters;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabasePassword;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.PartialOutage;
import io.muster.world.sql.Schema;
import io.muster.world.sql.SqlDatabase;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Runs transactions on the database of accounts without blocking the caller. While the database is away, every request
 * fails at once with ACCOUNTS_AWAY, until {@link #reconnect} succeeds.
 * <p>
 * SQLite has one writer, which waits for the disk once for each transaction. So the writes that wait are committed
 * together. PostgreSQL groups the commits of several connections by itself. Couchbase is away only without any server;
 * otherwise each request succeeds or fails with the servers that it needs.
 */
final class AccountDatabase implements AutoCloseable
{
    /** Reads that wait, and writes that wait. Further requests are refused with AUTH_BUSY. */
    private static final int WAITING_MAX = 4_096;
    private static final int GROUP_MAX = 128;
    private static final int READERS = 2;
    private static final int SERVER_WRITERS = 4;
    /** Readers, and as many writers. A transaction takes several round trips there. */
    private static final int COUCHBASE_THREADS = 8;
    private static final long CLOSE_WAIT_MS = 1_000;

    final AccountErasures erasures;

    private final BlockingQueue<AccountTransaction<?>> reads = new ArrayBlockingQueue<>(WAITING_MAX);
    private final BlockingQueue<AccountTransaction<?>> writes = new ArrayBlockingQueue<>(WAITING_MAX);
    private final List<Thread> threads = new ArrayList<>();
    /** The last process may have died after a deletion. */
    private final AtomicBoolean hasDeletedRows = new AtomicBoolean(true);
    private final PartialOutage partialOutage = new PartialOutage();
    private final AccountBackend backend;
    private final boolean isSqlite;
    private final boolean isDistributed;
    private final AtomicCounter away;
    private final Consumer<String> warnings;

    private volatile IntSupplier level = () -> Schema.FIRST_LEVEL;
    private volatile long id;
    private volatile boolean isAway = true;
    private volatile boolean isClosed;
    private boolean isReported;

    AccountDatabase(final AccountSettings settings, final Counters counters, final Consumer<String> warnings)
    {
        this.warnings = warnings;
        erasures = new AccountErasures(settings.erasureDir, warnings);
        final DatabaseUrl url = settings.url();
        final DatabasePassword password = new DatabasePassword("accounts.passwordFile", settings.passwordFile);
        isSqlite = url.product() == DatabaseUrl.Product.SQLITE;
        isDistributed = url.product() == DatabaseUrl.Product.COUCHBASE;
        final int readers = isDistributed ? COUCHBASE_THREADS : READERS;
        final int writers = isSqlite ? 1 : isDistributed ? COUCHBASE_THREADS : SERVER_WRITERS;
        final List<String> issuers = settings.issuers.stream().map((it) -> it.issuer).toList();
        backend = isDistributed ?
            new CouchbaseAccounts(url, password, issuers, this::level) :
            new SqlAccounts(new SqlDatabase(url, password, readers + writers + 1, this::level));
        away = counters.counter("accounts_away", "1 while the database of accounts cannot be reached");
        away.set(1);
        for (int i = 0; i < readers + writers; i++)
        {
            final boolean isWriter = i >= readers;
            threads.add(BoundedPool.daemons(isWriter ? "accounts-write" : "accounts-read")
                .newThread(() -> serve(isWriter)));
        }
        threads.forEach(Thread::start);
    }

    void followLevel(final IntSupplier inForce)
    {
        level = inForce;
    }

    /** True once the master has accepted this database, which then has all steps of the level in force. */
    boolean isAccepted()
    {
        return level() >= ClusterRules.LEVEL_MIN;
    }

    private int level()
    {
        return level.getAsInt();
    }

    /** Returns the id of the database, or 0 if it has never been reached. */
    long id()
    {
        return id;
    }

    long locationId()
    {
        return backend.locationId();
    }

    /** True while every request fails at once. */
    boolean isAway()
    {
        return isAway;
    }

    /** True also while only the accounts of one server of Couchbase are away. */
    boolean hasOutage()
    {
        return away.get() != 0;
    }

    /**
     * Tries to reach the database if it is away, and migrates it the first time. This method blocks.
     *
     * @throws CodedException if the first contact shows a wrong password, a newer schema or foreign contents.
     */
    void reconnect()
    {
        try
        {
            final boolean wasAway = isAway;
            final long found = wasAway ? backend.open() : id;
            backend.check();
            erasures.flush();
            if (wasAway && found != 0)
            {
                // The database may be a restored one, and no request reaches it yet.
                erasures.applyTo(backend);
                onDeleted();
            }
            if (hasDeletedRows.getAndSet(false) && !backend.scrub())
            {
                hasDeletedRows.set(true);
            }
            if (found != 0 && (wasAway || partialOutage.ends()))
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

    /** Lets the next {@link #reconnect} overwrite the rows of a deleted account. */
    void onDeleted()
    {
        hasDeletedRows.set(true);
    }

    private synchronized void onReached()
    {
        isAway = false;
        away.set(0);
        if (isReported)
        {
            isReported = false;
            warnings.accept("the database of accounts is back");
        }
    }

    private synchronized void onAway(final DatabaseException cause)
    {
        isAway = true;
        report(cause);
    }

    private synchronized void report(final DatabaseException cause)
    {
        away.set(1);
        if (!isReported && !isClosed)
        {
            isReported = true;
            warnings.accept(ErrorCode.ACCOUNTS_AWAY.exception(cause.getMessage()).getMessage());
        }
    }

    <T> CompletableFuture<T> read(final Function<AccountRows, T> work)
    {
        return submit(reads, new AccountTransaction<>(work));
    }

    /** Runs statements that change something. An {@link AccountRefusal} rolls them back. */
    <T> CompletableFuture<T> write(final Function<AccountRows, T> work)
    {
        return submit(writes, new AccountTransaction<>(work));
    }

    /** Runs changes that have no result. */
    CompletableFuture<Void> change(final Consumer<AccountRows> work)
    {
        return write((rows) ->
        {
            work.accept(rows);
            return null;
        });
    }

    private <T> CompletableFuture<T> submit(
        final BlockingQueue<AccountTransaction<?>> queue, final AccountTransaction<T> transaction)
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
        final BlockingQueue<AccountTransaction<?>> queue = isWriter ? writes : reads;
        try
        {
            while (!isClosed)
            {
                final List<AccountTransaction<?>> group = new ArrayList<>(List.of(queue.take()));
                queue.drainTo(group, isWriter && isSqlite ? GROUP_MAX - 1 : 0);
                run(group, isWriter);
            }
        }
        catch (final InterruptedException closed)
        {
            Thread.currentThread().interrupt();
        }
    }

    private void run(final List<AccountTransaction<?>> group, final boolean isWriter)
    {
        try
        {
            AccountRefusal.require(!isAway(), RefusalCode.ACCOUNTS_AWAY);
            backend.run(group, isWriter);
            group.forEach(AccountTransaction::complete);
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
        if (isDistributed)
        {
            partialOutage.begins(error.getMessage());
            report(error);
        }
        else
        {
            onAway(error);
        }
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
        erasures.flush();
        backend.close();
    }
}
