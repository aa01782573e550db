package io.muster.master.engine.operation;

import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.slab.Slab;

/** A read-only view of the operations that concern the leader: its change, and the lock of the cluster. */
public final class LeaderChange
{
    private final OperationDirectory operations;
    private final OperationLocks locks;

    /** @param operations of the engine. */
    public LeaderChange(final OperationDirectory operations)
    {
        this.operations = operations;
        locks = new OperationLocks(operations);
    }

    /** Returns the id of the operation that holds the lock of the cluster, or 0. */
    public long lockHolder()
    {
        final int operation = locks.blocking(OperationKind.ROLL, TargetKind.CLUSTER, 0, 0);
        return operation == Slab.NONE ? 0 : operations.slab().get(operation, OperationDirectory.ID);
    }

    /** Returns the slot of the running change of the leader, or {@link Slab#NONE}. There is at most one. */
    int find()
    {
        int operation = operations.first(OperationState.RUNNING);
        while (operation != Slab.NONE && !isLeaderChange(operations.kindOf(operation)))
        {
            operation = operations.next(operation);
        }
        return operation;
    }

    static boolean isLeaderChange(final OperationKind kind)
    {
        return kind == OperationKind.PROMOTE || kind == OperationKind.DEMOTE;
    }

    /** Returns the id of the running operation, or 0. The other methods require one. */
    public long operationId()
    {
        final int operation = find();
        return operation == Slab.NONE ? 0 : operations.slab().get(operation, OperationDirectory.ID);
    }

    /** Returns the log position of the request. */
    public long position()
    {
        return operations.slab().get(find(), OperationDirectory.POSITION);
    }

    /** Returns the member id of the replica that the operator named. */
    public int memberId()
    {
        return (int)operations.slab().get(find(), OperationDirectory.TARGET);
    }

    /** True if the named replica shall lead, false if any other one shall. */
    public boolean isPromotion()
    {
        return operations.kindOf(find()) == OperationKind.PROMOTE;
    }
}
