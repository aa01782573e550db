package io.muster.master.engine.operation;

import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.slab.Slab;

/**
 * The locks that operations hold while they are running or paused. There is one for the cluster and one for each
 * session or game node. A step of an operation may use the locks of that operation.
 */
final class OperationLocks
{
    private final OperationDirectory operations;
    private final Slab slab;

    OperationLocks(final OperationDirectory operations)
    {
        this.operations = operations;
        slab = operations.slab();
    }

    /**
     * Returns the active operation that prevents a new one, or {@link Slab#NONE}.
     *
     * @param partOf id of the operation of which the new one is a step, or 0.
     */
    int blocking(final OperationKind kind, final TargetKind targetKind, final long target, final long partOf)
    {
        final long lock = lockOf(kind, targetKind, target);
        if (lock == 0)
        {
            return Slab.NONE;
        }
        final int running = blocking(operations.first(OperationState.RUNNING), lock, partOf);
        return running == Slab.NONE ? blocking(operations.first(OperationState.PAUSED), lock, partOf) : running;
    }

    private int blocking(final int first, final long lock, final long partOf)
    {
        int operation = first;
        while (operation != Slab.NONE &&
            (lockOf(operation) != lock || slab.get(operation, OperationDirectory.ID) == partOf))
        {
            operation = operations.next(operation);
        }
        return operation;
    }

    private long lockOf(final int operation)
    {
        return lockOf(operations.kindOf(operation),
            TargetKind.get((short)slab.get(operation, OperationDirectory.TARGET_KIND)),
            slab.get(operation, OperationDirectory.TARGET));
    }

    /** Returns -1, -2 and -3 for the locks of the cluster, the shards and the versions; the id of a node; or 0. */
    private static long lockOf(final OperationKind kind, final TargetKind targetKind, final long target)
    {
        return switch (kind)
        {
            case PROMOTE, DEMOTE, ROLL, FINALIZE, RESTORE, DRILL -> -1;
            case DRAIN, REPLACE, START, STOP, RESTART ->
                targetKind == TargetKind.MASTER ? -1 : targetKind == TargetKind.NODE ? target : 0;
            case ADD_SHARD -> -2;
            case DEPLOY, ROLLBACK -> -3;
            case SNAPSHOT, BACKUP, KICK, CLOSE_INSTANCE, CHANGE_SETTING, CHANGE_TOKEN, CHANGE_ACCOUNT, EXPORT_ACCOUNT,
                CHANGE_SPOOL, CHANGE_QUEUE, CHANGE_LEADERBOARD, CHANGE_GUILD, MODERATE, MOVE, SBE_UNKNOWN,
                NULL_VAL -> 0;
        };
    }
}
