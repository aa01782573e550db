package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import org.agrona.concurrent.EpochClock;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.ToLongFunction;

/**
 * A store in memory for simulations and tests, with the same rules as the databases. It starts no thread: each call
 * becomes one task of the executor, which must run its tasks in their order.
 */
public final class MemoryStore implements Store
{
    private static final long HOLDER_LOST_AFTER_MS = 60_000;

    private final Map<Long, OwnerRows> owners = new TreeMap<>();
    private final Set<Long> rejectedOwners = new HashSet<>();
    private final EpochClock clock;
    private final Executor executor;
    private final long holderLostAfterMs;

    private boolean isAway;
    private int repliesToLose;
    private long reachableSinceMs;

    /** Creates a store whose futures are complete when a call returns. */
    public MemoryStore(final EpochClock clock)
    {
        this(clock, Runnable::run, HOLDER_LOST_AFTER_MS);
    }

    public MemoryStore(final EpochClock clock, final Executor executor, final long holderLostAfterMs)
    {
        this.clock = clock;
        this.executor = executor;
        this.holderLostAfterMs = holderLostAfterMs;
    }

    /** Starts or ends an outage. */
    public synchronized void setAway(final boolean isAwayNow)
    {
        reachableSinceMs = isAway && !isAwayNow ? clock.time() : reachableSinceMs;
        isAway = isAwayNow;
    }

    /** Lets the next operation take effect, and then fail as in an outage. */
    public synchronized void loseNextReply()
    {
        repliesToLose++;
    }

    /** Starts or stops refusing the writes of an owner with STORE_REJECTED. */
    public synchronized void setRejected(final long owner, final boolean isRejected)
    {
        if (isRejected)
        {
            rejectedOwners.add(owner);
        }
        else
        {
            rejectedOwners.remove(owner);
        }
    }

    /** Returns the owners that have rows, in ascending order. */
    public synchronized List<Long> owners()
    {
        return List.copyOf(owners.keySet());
    }

    /** Returns all balances and documents of an owner at once, also during an outage. */
    public synchronized OwnerState peek(final long owner)
    {
        return inspect(new ReadOperation(new Read(owner, 0, null, null, Set.of(), Map.of()), 0));
    }

    /** Returns the whole ledger of an owner at once, the newest entry first, also during an outage. */
    public synchronized List<LedgerEntry> peekLedger(final long owner)
    {
        return inspect(new LedgerOperation(owner, Long.MAX_VALUE, Integer.MAX_VALUE));
    }

    /** Returns a page of a list at once, also during an outage. */
    public synchronized ListPage peekPage(final ListKey list, final ListRange range)
    {
        return inspect(new PageOperation(list, range));
    }

    private <T> T inspect(final Operation<T> operation)
    {
        operation.apply(owners.getOrDefault(operation.owner, new OwnerRows()));
        return operation.result;
    }

    @Override
    public CompletableFuture<WriteOutcome> write(final Write write)
    {
        return submit(new WriteOperation(write, holderLostAfterMs));
    }

    @Override
    public CompletableFuture<CommitOutcome> commit(final Commit commit)
    {
        return submit(new CommitOperation(commit, holderLostAfterMs));
    }

    @Override
    public synchronized CompletableFuture<List<Long>> dueOwners(final long beforeMs, final int ownersMax)
    {
        final ToLongFunction<Long> dueMs = (owner) -> DueNames.firstMsOf(owners.get(owner).documents);
        return CompletableFuture.completedFuture(owners.keySet().stream()
            .filter((owner) -> !isAway && dueMs.applyAsLong(owner) < beforeMs)
            .sorted(Comparator.comparingLong(dueMs)).limit(ownersMax).toList());
    }

    @Override
    public CompletableFuture<OwnerState> read(final Read read)
    {
        return submit(new ReadOperation(read, holderLostAfterMs));
    }

    @Override
    public CompletableFuture<List<LedgerEntry>> ledger(final long owner, final long beforeEntry, final int entriesMax)
    {
        return submit(new LedgerOperation(owner, beforeEntry, entriesMax));
    }

    @Override
    public CompletableFuture<ListOutcome> append(
        final ListKey list, final Retention retention, final List<NewEntry> entries)
    {
        return submit(new AppendOperation(list, retention, entries));
    }

    @Override
    public CompletableFuture<ListPage> page(final ListKey list, final ListRange range)
    {
        return submit(new PageOperation(list, range));
    }

    @Override
    public CompletableFuture<ListPage> find(final ListKey list, final long id)
    {
        return submit(new PageOperation(list, ListRange.NONE, id));
    }

    @Override
    public CompletableFuture<ListOutcome> replace(final ListKey list, final long number, final byte[] contents)
    {
        return submit(new ReplaceOperation(list, number, contents));
    }

    @Override
    public CompletableFuture<ListOutcome> markSeen(final ListKey list, final long number)
    {
        return submit(new SeenOperation(list, number));
    }

    @Override
    public CompletableFuture<Void> erase(final long owner)
    {
        return submit(new EraseOperation(owner));
    }

    private <T> CompletableFuture<T> submit(final Operation<T> operation)
    {
        executor.execute(() ->
        {
            final RefusalCode code = run(operation);
            if (code == RefusalCode.NONE)
            {
                operation.complete();
            }
            else
            {
                operation.fail(code);
            }
        });
        return operation.future;
    }

    private synchronized RefusalCode run(final Operation<?> operation)
    {
        if (isAway || operation.kind == Operation.Kind.WRITE && rejectedOwners.contains(operation.owner))
        {
            return isAway ? RefusalCode.STORE_AWAY : RefusalCode.STORE_REJECTED;
        }
        operation.start(clock.time(), reachableSinceMs);
        final OwnerRows rows = owners.getOrDefault(operation.owner, new OwnerRows());
        final OwnerChanges changes = operation.apply(rows);
        if (changes != null)
        {
            rows.merge(changes);
            owners.put(operation.owner, rows);
        }
        if (repliesToLose > 0)
        {
            repliesToLose--;
            return RefusalCode.STORE_AWAY;
        }
        return RefusalCode.NONE;
    }

    @Override
    public void close()
    {
        // A simulation closes the store of a crashed node, and its other nodes continue with the same rows.
    }
}
