package io.muster.world.store;

import io.muster.node.error.ErrorCode;
import io.muster.node.time.RunClock;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.PartialOutage;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.EpochClock;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The threads of one database. Each worker takes all operations that wait, up to a limit, and runs them as one group,
 * so the groups grow with the load and a single write waits for nothing. Reads have workers of their own.
 */
final class Shard implements AutoCloseable
{
    static final int READERS = 2;

    /** The limit of a group. An operation weighs 1, and 1 more for each 16 KiB that it may carry. */
    private static final int GROUP_WEIGHT_MAX = 256;
    private static final int WEIGHT_BYTES = 16 << 10;
    private static final int READ_WEIGHT = 8;
    private static final int ERASERS = 2;
    private static final long CLOSE_MS_MAX = 2_000;
    private static final long NOTICED_PAUSE_MS = 5_000;

    final int number;
    final DatabaseUrl url;
    final Backend backend;
    final ShardStatistics statistics = new ShardStatistics();

    private final BlockingQueue<Operation<?>> writes = new LinkedBlockingQueue<>();
    private final BlockingQueue<Operation<?>> reads = new LinkedBlockingQueue<>();
    /** A distributed backend deletes document by document, which must not occupy the writers. */
    private final BlockingQueue<Operation<?>> erasures = new LinkedBlockingQueue<>();
    private final PartialOutage partialOutage = new PartialOutage();
    private final List<Thread> workers = new ArrayList<>();
    private final Router router;
    private final StoreLog log;
    private final EpochClock clock;

    private volatile Thread keeper;
    private volatile Availability availability = Availability.OPENING;
    private volatile String problem;
    private volatile long reachableSinceMs;
    /** The difference between the wall clock and the time in which the process has run. */
    private volatile long skewMs;
    private volatile boolean hasWritten;

    /** Operations wait while a shard is opened for the first time, and fail at once while it is away or closed. */
    enum Availability
    {
        OPENING, UP, AWAY, CLOSED
    }

    Shard(
        final int number,
        final DatabaseUrl url,
        final Backend backend,
        final Router router,
        final StoreLog log,
        final EpochClock clock)
    {
        this.number = number;
        this.url = url;
        this.backend = backend;
        this.router = router;
        this.log = log;
        this.clock = clock;
    }

    static Thread daemon(final String name, final Runnable task)
    {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** @param onFailure receives what ends a thread, such as a lack of memory; its lanes would wait for ever. */
    synchronized void start(final Runnable keep, final ErrorHandler onFailure)
    {
        addWorkers(backend.readers(), "reader", reads);
        addWorkers(backend.writers(), "writer", writes);
        addWorkers(backend.isDistributed() ? ERASERS : 0, "eraser", erasures);
        keeper = daemon("store-" + number + "-keeper", keep);
        workers.add(keeper);
        workers.forEach((thread) -> thread.setUncaughtExceptionHandler((same, error) -> onFailure.onError(error)));
        workers.forEach(Thread::start);
    }

    private void addWorkers(final int count, final String role, final BlockingQueue<Operation<?>> queue)
    {
        for (int i = 0; i < count; i++)
        {
            workers.add(daemon("store-" + number + "-" + role, () -> work(queue)));
        }
    }

    Availability availability()
    {
        return availability;
    }

    /** True if the shard is away for all its owners, or for some of them. */
    boolean isAway()
    {
        return availability == Availability.AWAY || partialOutage.reason() != null;
    }

    /** Returns the reason why the shard is away, or null. */
    String problem()
    {
        return problem != null ? problem : partialOutage.reason();
    }

    void endPartialOutage()
    {
        if (partialOutage.ends())
        {
            log.print("shard " + number + " of the store is back");
        }
    }

    /** True if a write has succeeded since the shard was last opened. */
    boolean hasWritten()
    {
        return hasWritten;
    }

    void wakeKeeper()
    {
        LockSupport.unpark(keeper);
    }

    synchronized void onUp()
    {
        if (availability == Availability.AWAY)
        {
            log.print("shard " + number + " of the store is back");
        }
        reachableSinceMs = clock.time();
        hasWritten = false;
        problem = null;
        availability = availability == Availability.CLOSED ? availability : Availability.UP;
    }

    void onAway(final String reason)
    {
        synchronized (this)
        {
            problem = reason;
            if (availability == Availability.UP || availability == Availability.OPENING)
            {
                availability = Availability.AWAY;
                statistics.outages.increment();
                log.print(ErrorCode.STORE_AWAY.code() + " shard " + number + " of the store is away: " + reason);
                wakeKeeper();
            }
        }
        failWaiting();
    }

    void offer(final Operation<?> operation)
    {
        final boolean isErasure = operation.kind == Operation.Kind.ERASE && backend.isDistributed();
        (isErasure ? erasures : operation.kind.isWrite() ? writes : reads).add(operation);
        if (availability != Availability.UP)
        {
            failWaiting();
        }
    }

    private void failWaiting()
    {
        final List<Operation<?>> waiting = new ArrayList<>();
        writes.drainTo(waiting);
        reads.drainTo(waiting);
        erasures.drainTo(waiting);
        waiting.forEach(this::failAsAway);
    }

    private void failAsAway(final Operation<?> operation)
    {
        statistics.count(operation.kind, "away");
        router.onAway(operation);
    }

    private void work(final BlockingQueue<Operation<?>> queue)
    {
        try
        {
            while (availability != Availability.CLOSED)
            {
                final List<Operation<?>> group = new ArrayList<>();
                int weight = 0;
                for (Operation<?> next = queue.take(); next != null;
                    next = weight < GROUP_WEIGHT_MAX && !backend.isDistributed() ? queue.poll() : null)
                {
                    group.add(next);
                    weight += next.kind.hasChanges() ? 1 + next.bytes() / WEIGHT_BYTES : READ_WEIGHT;
                }
                run(group);
            }
        }
        catch (final InterruptedException closed)
        {
            Thread.currentThread().interrupt();
        }
    }

    private void run(final List<Operation<?>> group)
    {
        if (availability != Availability.UP)
        {
            group.forEach(this::failAsAway);
            return;
        }
        final long nowMs = clock.time();
        noticePause(nowMs);
        group.forEach((operation) -> operation.start(nowMs, reachableSinceMs));
        final long startNs = RunClock.INSTANCE.nanoTime();
        try
        {
            backend.run(group, group.get(0).kind.isWrite());
        }
        catch (final RuntimeException ex)
        {
            onFailed(group, ex);
            return;
        }
        final long databaseNs = RunClock.INSTANCE.nanoTime() - startNs;
        statistics.groups.increment();
        if (group.get(0).kind.hasChanges())
        {
            hasWritten = true;
        }
        for (final Operation<?> operation : group)
        {
            if (operation.otherShard != null)
            {
                router.onOtherShard(operation, number);
                continue;
            }
            statistics.record(operation.kind, operation.resultName(), startNs - operation.queuedNs, databaseNs);
            log.onDone(number, operation, startNs - operation.queuedNs, databaseNs);
            router.onDone(operation, false);
        }
    }

    /** No holder could save while a lone server did not run, so the wait for each holder begins again. */
    private void noticePause(final long nowMs)
    {
        final long newSkewMs = nowMs - TimeUnit.NANOSECONDS.toMillis(RunClock.INSTANCE.nanoTime());
        if (RunClock.INSTANCE.skipsPauses() && Math.abs(newSkewMs - skewMs) >= NOTICED_PAUSE_MS)
        {
            reachableSinceMs = nowMs;
            skewMs = newSkewMs;
        }
    }

    /** An error that is no outage comes from one of the operations, and the others must not suffer from it. */
    private void onFailed(final List<Operation<?>> group, final RuntimeException error)
    {
        if (error instanceof DatabaseException failure && !failure.isRejected())
        {
            if (backend.isDistributed())
            {
                onPartlyAway(failure.getMessage());
            }
            else
            {
                onAway(failure.getMessage());
            }
            group.forEach(this::failAsAway);
        }
        else if (group.size() > 1)
        {
            group.forEach((operation) -> run(List.of(operation)));
        }
        else
        {
            statistics.count(group.get(0).kind, "rejected");
            log.onRejected(number, group.get(0), error);
            router.onDone(group.get(0), true);
        }
    }

    /** The saves of a holder may have been among the failures, so the time for giving it up starts again. */
    private void onPartlyAway(final String reason)
    {
        reachableSinceMs = clock.time();
        if (availability == Availability.UP && partialOutage.begins(reason))
        {
            statistics.outages.increment();
            log.print(ErrorCode.STORE_AWAY.code() + " shard " + number + " of the store is away for some operations: " +
                reason);
        }
    }

    /** Fails the operations that wait, and all later ones. */
    void stop()
    {
        synchronized (this)
        {
            availability = Availability.CLOSED;
        }
        failWaiting();
    }

    /** Gives the operations that run a moment to commit. */
    @Override
    public void close()
    {
        stop();
        workers.forEach(Thread::interrupt);
        final long deadlineNs = RunClock.INSTANCE.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_MS_MAX);
        try
        {
            for (final Thread worker : workers)
            {
                TimeUnit.NANOSECONDS.timedJoin(worker, deadlineNs - RunClock.INSTANCE.nanoTime());
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        backend.close();
    }
}
