package io.muster.game.store;

import io.muster.codecs.RefusalCode;
import io.muster.game.spool.SpoolEntry;

import java.util.ArrayDeque;
import java.util.Deque;

/** The writes of one owner that are in the spool, in their order. Only the first write is ever sent. */
final class OwnerLane
{
    /** Attempts in a row without a result, after which the owner's database counts as away. */
    static final int ATTEMPTS_MAX = 2;

    final long owner;
    final Deque<SpooledWrite> writes = new ArrayDeque<>(2);
    /** Counts the writes that have left this lane. */
    long finished;
    /** Attempts of the first write that had no result. */
    int failures;
    /** The reason for which the lane is parked, or NONE. */
    RefusalCode parkedCode = RefusalCode.NONE;
    long parkedMs;
    /** Another store to which an operator has allowed these writes to go, or 0. */
    long allowedStoreId;
    /** True once an operator has skipped a write that is ahead of the store. The others are then dropped too. */
    boolean dropsAhead;
    /** The latest attempt of the first write, or null. */
    Attempt attempt;

    /** A write in the spool. */
    static final class SpooledWrite
    {
        final SpoolEntry entry;
        /** Receives the outcome; null for a write of an earlier process that no saved game has claimed. */
        Holding holding;
        /** The number that the game knows. */
        long gameNumber;

        SpooledWrite(final SpoolEntry entry, final Holding holding, final long gameNumber)
        {
            this.entry = entry;
            this.holding = holding;
            this.gameNumber = gameNumber;
        }
    }

    /** A WriteOwner that was sent. */
    record Attempt(long requestId, long writer, long number, int nodeId, int bytes, long sentNs, boolean isProbe)
    {
    }

    OwnerLane(final long owner)
    {
        this.owner = owner;
    }

    SpoolEntry first()
    {
        return writes.element().entry;
    }

    boolean isAway()
    {
        return failures >= ATTEMPTS_MAX;
    }
}
