package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.world.sql.DatabaseException;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The writes of a caller that repeats its work after a failure, while work for other owners waits. An outage is awaited
 * without a limit, but an owner whose writes the database keeps rejecting gets that refusal. Any thread may write.
 */
public final class RepeatedWrites
{
    /** Rejections of an owner that are repeated. Later rejections are final, until a write of the owner is stored. */
    public static final int REJECTIONS_MAX = 30;

    /** Owners whose rejections are counted. Beyond this limit the first rejection is final. */
    private static final int OWNERS_MAX = 4_096;

    private final Map<Long, Long> rejectionsByOwner = new HashMap<>();
    private final Store store;

    public RepeatedWrites(final Store store)
    {
        this.store = store;
    }

    /** Returns NONE or a final refusal. The future fails as in an outage if the caller must repeat the write. */
    public CompletableFuture<RefusalCode> write(final Write write)
    {
        return store.write(write).thenApply((outcome) ->
        {
            if (!isFinal(write.owner(), outcome))
            {
                throw new DatabaseException(DatabaseException.Failure.AWAY, outcome.code().name(), null);
            }
            return outcome.code();
        });
    }

    private synchronized boolean isFinal(final long owner, final WriteOutcome outcome)
    {
        if (outcome.code() == RefusalCode.STORE_REJECTED)
        {
            return rejectionsByOwner.size() == OWNERS_MAX && !rejectionsByOwner.containsKey(owner) ||
                rejectionsByOwner.merge(owner, 1L, Long::sum) > REJECTIONS_MAX;
        }
        if (outcome.result() == WriteResult.STORED)
        {
            rejectionsByOwner.remove(owner);
        }
        return outcome.result() != WriteResult.UNKNOWN;
    }
}
