package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.sql.DatabaseException;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * A call of the store, with the rules that decide its result. The rules are a function of the owner's rows and the
 * time, so a backend may apply them again after a conflict. One thread at a time uses an operation.
 */
abstract class Operation<T>
{
    final CompletableFuture<T> future = new CompletableFuture<>();
    final long owner;
    final Kind kind;

    /** The time of the present attempt. */
    long nowMs;
    /** The time since which the shard has been reachable without a break. */
    long reachableSinceMs;
    /** The result of the last {@link #apply}, which counts only after the backend has stored the changes. */
    T result;
    /** Set by a backend instead of applying the operation: the shard to which its row of the owner's slot points. */
    Integer otherShard;

    long queuedNs;
    volatile boolean isStarted;

    /** The kinds of operation that the statistics keep apart. A load is a read that takes a fence. */
    enum Kind
    {
        WRITE, LOAD, ERASE, READ, LEDGER, LIST_WRITE, LIST_READ;

        boolean isWrite()
        {
            return this != READ && this != LEDGER && this != LIST_READ;
        }

        /** True if the caller has supplied contents to store. */
        boolean hasChanges()
        {
            return this == WRITE || this == LIST_WRITE;
        }

        String label()
        {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Operation(final long owner, final Kind kind)
    {
        this.owner = owner;
        this.kind = kind;
    }

    final void start(final long timeMs, final long shardReachableSinceMs)
    {
        isStarted = true;
        nowMs = timeMs;
        reachableSinceMs = shardReachableSinceMs;
    }

    int balancesMax()
    {
        return Owners.guildIdOf(owner) == 0 ? StoreLimits.ACCOUNT_BALANCES_MAX : StoreLimits.OWNER_BALANCES_MAX;
    }

    abstract OwnerQuery query();

    /** Returns the rows that are needed for an owner whose head is known. They may be fewer. */
    OwnerQuery query(final OwnerHead head)
    {
        return query();
    }

    /** Sets the result. @return the rows to store, or null if nothing changes. */
    abstract OwnerChanges apply(OwnerRows rows);

    /** Returns the name of the result for the statistics. */
    String resultName()
    {
        return "done";
    }

    /** Returns the bytes that the operation occupies while it waits. */
    int bytes()
    {
        return 0;
    }

    /**
     * True if this operation only repeats an unfinished one of its owner, so that both can have one result.
     *
     * @param isLastAndWaiting true if the earlier operation has not started, and no other follows it.
     */
    boolean repeats(final Operation<?> earlier, final boolean isLastAndWaiting)
    {
        return false;
    }

    /** Completes this operation with the result of one that it {@link #repeats}, and which so has the same type. */
    @SuppressWarnings("unchecked")
    final void shareResultOf(final Operation<?> earlier)
    {
        earlier.future.thenAccept((shared) -> future.complete((T)shared));
    }

    /** Ends the operation without a result. @param code STORE_AWAY or STORE_REJECTED. */
    void fail(final RefusalCode code)
    {
        future.completeExceptionally(new DatabaseException(code == RefusalCode.STORE_AWAY ?
            DatabaseException.Failure.AWAY : DatabaseException.Failure.REJECTED, "the store replied " + code, null));
    }

    final void complete()
    {
        future.complete(result);
    }
}
