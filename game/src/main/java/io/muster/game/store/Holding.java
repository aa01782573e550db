package io.muster.game.store;

import io.muster.game.runner.GameWrite;
import io.muster.game.spool.SpoolEntry;

import java.util.Queue;

/** The hold of one seat on the documents of an account, and the writer of that seat's writes. */
final class Holding
{
    /** The entry of a seat whose game is not told of changes from outside. */
    static final long UNWATCHED = -1;

    /** The worker that receives the replies. */
    final StoreClient client;
    final long instanceId;
    final long owner;
    final long fence;

    /** The collections that the seat loads, but does not hold. */
    final long[] readOnly;

    /** The writes and releases so far, and those that have an outcome. Both belong to the worker's thread. */
    long writeCount;
    long outcomeCount;

    /** The instance has all changes from outside up to this entry of the ledger. Belongs to the worker's thread. */
    long entry = UNWATCHED;

    /** The latest writes and releases without an outcome, or null. */
    Queue<GameWrite> kept;

    /** This field and the following ones belong to the spool's thread. */
    long lastNumber;
    /** The store from which the account was loaded. */
    long storeId;
    /** True if a standby would continue to write for the seat, so that the end of the process must not release it. */
    boolean isShared;
    /** True if the seat's game may resume from the disk, and so needs {@link KeptOutcomes}. */
    boolean keepsOutcomes;

    /** Releases the documents if the process ends before the seat does; null before the load and after the release. */
    SpoolEntry deferredRelease;

    Holding(final StoreClient client, final long instanceId, final long owner, final long fence, final long... readOnly)
    {
        this.readOnly = readOnly;
        this.client = client;
        this.instanceId = instanceId;
        this.owner = owner;
        this.fence = fence;
    }
}
