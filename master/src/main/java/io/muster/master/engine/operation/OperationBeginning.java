package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Applies requests for new operations. A refused one has a record too, as an audit. */
final class OperationBeginning
{
    /** Maximum number of operations that are running or paused. Further ones are refused. */
    static final int ACTIVE_MAX = 64;

    private final UnsafeBuffer requestedBy = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer reason = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer parameters = new UnsafeBuffer(0, 0);
    private final OperationDirectory operations;
    private final OperationLocks locks;
    private final NodeDrains drains;
    private final Slab slab;
    private final LogClock clock;
    private RefusalCode code = RefusalCode.NONE;

    OperationBeginning(final OperationDirectory operations, final NodeDrains drains, final LogClock clock)
    {
        this.drains = drains;
        this.operations = operations;
        this.clock = clock;
        locks = new OperationLocks(operations);
        slab = operations.slab();
    }

    /** Returns the reason for which the last request was refused, or NONE. */
    RefusalCode code()
    {
        return code;
    }

    /**
     * Begins or refuses an operation. A repeated request with the same key changes nothing.
     *
     * @return the slot of its record; {@link Slab#NONE} if the key belongs to another request.
     */
    int apply(final BeginOperationDecoder begin, final long position)
    {
        begin.wrapRequestedBy(requestedBy);
        begin.wrapReason(reason);
        begin.wrapParameters(parameters);
        final long contentHash = contentHashOf(begin);
        final int known = operations.findKey(begin.operationKey());
        if (known != Slab.NONE)
        {
            final boolean isSame = slab.get(known, OperationDirectory.CONTENT_HASH) == contentHash;
            code = isSame ? RefusalCode.get((int)slab.get(known, OperationDirectory.CODE)) :
                RefusalCode.OPERATION_KEY_REUSED;
            return isSame ? known : Slab.NONE;
        }
        final int blocking = locks.blocking(begin.kind(), begin.targetKind(), begin.target(), begin.partOf());
        final long blockingId = blocking == Slab.NONE ? 0 : slab.get(blocking, OperationDirectory.ID);
        code = blocking != Slab.NONE ? RefusalCode.OPERATION_RUNNING :
            isFull() ? RefusalCode.OPERATIONS_FULL :
            begin.kind() == OperationKind.DRAIN ? drains.refusalOf(begin) : RefusalCode.NONE;
        final int operation = open(begin, contentHash, position);
        if (code != RefusalCode.NONE)
        {
            refuse(operation, blockingId);
        }
        else if (begin.kind() == OperationKind.DRAIN)
        {
            drains.begin(operation, begin.movesInstances() == BooleanType.TRUE);
        }
        return operation;
    }

    private void refuse(final int operation, final long blockingId)
    {
        slab.put(operation, OperationDirectory.BLOCKED_BY, blockingId);
        if (code == RefusalCode.NODES_TOO_FULL)
        {
            drains.recordRoom(operation);
        }
        operations.end(operation, OperationState.REFUSED, code, clock.timestampMs());
    }

    private boolean isFull()
    {
        return operations.count(OperationState.RUNNING) + operations.count(OperationState.PAUSED) >= ACTIVE_MAX;
    }

    private int open(final BeginOperationDecoder begin, final long contentHash, final long position)
    {
        final int operation = operations.open();
        slab.put(operation, OperationDirectory.KEY, begin.operationKey());
        slab.put(operation, OperationDirectory.TARGET, begin.target());
        slab.put(operation, OperationDirectory.TARGET_KIND, begin.targetKind().value());
        slab.put(operation, OperationDirectory.PART_OF, begin.partOf());
        slab.put(operation, OperationDirectory.POSITION, position);
        slab.put(operation, OperationDirectory.KIND, begin.kind().value());
        slab.put(operation, OperationDirectory.BEGAN_MS, clock.timestampMs());
        slab.put(operation, OperationDirectory.UPDATED_MS, clock.timestampMs());
        slab.put(operation, OperationDirectory.DEADLINE_MS, clock.nowMs() + begin.timeoutMs());
        slab.put(operation, OperationDirectory.LEASE_MS, begin.leaseMs());
        slab.put(operation, OperationDirectory.LEASE_UNTIL_MS,
            begin.leaseMs() == 0 ? 0 : clock.nowMs() + begin.leaseMs());
        slab.put(operation, OperationDirectory.EXECUTOR, begin.executor());
        slab.put(operation, OperationDirectory.CONTENT_HASH, contentHash);
        slab.put(operation, OperationDirectory.STATE, OperationState.RUNNING.value());
        slab.put(operation, OperationDirectory.SPREAD_MS, begin.spreadMs());
        slab.put(operation, OperationDirectory.AT_DEADLINE, begin.atDeadline().value());
        slab.put(operation, OperationDirectory.ALLOWS_JOINS, begin.allowsJoins() == BooleanType.TRUE ? 1 : 0);
        slab.put(operation, OperationDirectory.IS_KEPT, begin.isKept() == BooleanType.TRUE ? 1 : 0);
        slab.putText(operation, OperationDirectory.REQUESTED_BY, requestedBy, 0, requestedBy.capacity());
        slab.putText(operation, OperationDirectory.REASON, reason, 0, reason.capacity());
        slab.putText(operation, OperationDirectory.PARAMETERS, parameters, 0, parameters.capacity());
        operations.link(operation);
        return operation;
    }

    /** Excludes what differs when the same request is repeated, such as the process that sends it. */
    private long contentHashOf(final BeginOperationDecoder begin)
    {
        final long kinds = begin.kind().value() << Byte.SIZE | begin.targetKind().value();
        final long options = begin.atDeadline().value() << Byte.SIZE * 3 | begin.allowsJoinsRaw() << Byte.SIZE * 2 |
            begin.isKeptRaw() << Byte.SIZE | begin.isForcedRaw();
        final long deadlineMs = begin.kind() == OperationKind.DRAIN ? begin.timeoutMs() : 0;
        return textHash(parameters, Hash64.of(begin.target(),
            Hash64.of(begin.partOf(), Hash64.of(begin.spreadMs(), Hash64.of(deadlineMs, Hash64.of(options, kinds))))));
    }

    private static long textHash(final DirectBuffer text, final long seed)
    {
        long hash = seed;
        for (int i = 0; i < text.capacity(); i++)
        {
            hash = Hash64.of(hash, text.getByte(i));
        }
        return hash;
    }
}
