package io.muster.world.store;

import io.muster.node.log.NodeLog;
import io.muster.world.sql.DatabaseException;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Prints the events of the store, and keeps the latest slow operations. It names owners, but never their data. */
final class StoreLog
{
    private static final int SLOW_OPERATIONS_MAX = 32;
    private static final long SLOW_LINE_MS = 10_000;

    private final Deque<StoreStatus.SlowOperation> slowOperations = new ArrayDeque<>();
    private final Consumer<String> lines;
    private final long slowAfterNs;

    private long slowCount;
    private long slowLineMs = -SLOW_LINE_MS;

    StoreLog(final Consumer<String> lines, final long slowAfterMs)
    {
        this.lines = lines;
        slowAfterNs = TimeUnit.MILLISECONDS.toNanos(slowAfterMs);
    }

    void print(final String line)
    {
        lines.accept(line);
    }

    void onDone(final int shard, final Operation<?> operation, final long waitNs, final long databaseNs)
    {
        if (waitNs + databaseNs > slowAfterNs)
        {
            onSlow(new StoreStatus.SlowOperation(operation.nowMs, shard, operation.kind.label(), operation.owner,
                TimeUnit.NANOSECONDS.toMillis(waitNs), TimeUnit.NANOSECONDS.toMillis(databaseNs)));
        }
        if (operation instanceof ReadOperation load && load.isHolderLost())
        {
            print("the previous game of owner " + load.owner + " has not released the documents in time; " +
                "those of its saves that arrive now are fenced");
        }
    }

    private synchronized void onSlow(final StoreStatus.SlowOperation slow)
    {
        slowCount++;
        slowOperations.addFirst(slow);
        if (slowOperations.size() > SLOW_OPERATIONS_MAX)
        {
            slowOperations.removeLast();
        }
        if (slow.timeMs() - slowLineMs >= SLOW_LINE_MS)
        {
            slowLineMs = slow.timeMs();
            print("slow " + slow.operation() + " of owner " + slow.owner() + " in shard " + slow.shard() + ": " +
                slow.waitMs() + " ms in the queue, " + slow.databaseMs() + " ms in the database; " + slowCount +
                " slow operations since the start");
        }
    }

    void onRejected(final int shard, final Operation<?> operation, final RuntimeException error)
    {
        final String line = "shard " + shard + " rejects a " + operation.kind.label() + " of owner " + operation.owner;
        print(error instanceof DatabaseException ? line + ": " + error.getMessage() : NodeLog.withTrace(line, error));
    }

    synchronized List<StoreStatus.SlowOperation> slowOperations()
    {
        return List.copyOf(slowOperations);
    }

    synchronized long slowCount()
    {
        return slowCount;
    }
}
