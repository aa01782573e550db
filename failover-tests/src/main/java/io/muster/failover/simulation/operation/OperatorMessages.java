package io.muster.failover.simulation.operation;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelOperationEncoder;
import io.muster.codecs.DeadlineAction;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.UpdateOperationEncoder;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/** Messages of operators and of the executors of operations. Keys, ids and executors collide often. */
public final class OperatorMessages
{
    private static final OperationKind[] KINDS = {
        OperationKind.ROLL, OperationKind.FINALIZE, OperationKind.RESTART, OperationKind.STOP, OperationKind.SNAPSHOT };
    private static final OperationState[] STATES = {
        OperationState.RUNNING, OperationState.RUNNING, OperationState.DONE, OperationState.FAILED,
        OperationState.PAUSED, OperationState.CANCELLED };
    private static final int DRAINS_ONE_IN = 2;
    private static final int KEYS = 1_000;
    /** Other operators use lower keys. */
    private static final int FIRST_KEY = 1_000_000;
    private static final int EXECUTORS = 2;
    private static final int LATEST = 4;
    private static final int LEASE_MS = 1_000;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final int[] nodeIds;

    private long begun;

    /** @param nodeIds targets of operations. */
    public OperatorMessages(final int[] nodeIds)
    {
        this.nodeIds = nodeIds.clone();
    }

    /** Aims the next reports and cancellations at the operations around the latest that the master has. */
    public void continueAfter(final long operationId)
    {
        begun = operationId;
    }

    /** Returns the next message. */
    public DirectBuffer next(final SeededRandom random)
    {
        final int bodyLength = switch (random.below(7))
        {
            case 0, 1, 2 -> begin(random);
            case 3, 4, 5 -> update(random);
            default -> encodeCancel(latest(random));
        };
        return copy(bodyLength);
    }

    private DirectBuffer copy(final int bodyLength)
    {
        return new UnsafeBuffer(Arrays.copyOf(
            buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + bodyLength));
    }

    private int begin(final SeededRandom random)
    {
        begun++;
        final boolean isDrain = random.below(DRAINS_ONE_IN) == 0;
        return new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .movesInstances(BooleanType.get((short)(begun % 2)))
            .operationKey(FIRST_KEY + random.below(KEYS))
            .target(nodeIds[random.below(nodeIds.length)])
            .timeoutMs(500 + random.below(8_000))
            .kind(isDrain ? OperationKind.DRAIN : KINDS[random.below(KINDS.length)])
            .targetKind(isDrain || random.below(2) == 0 ? TargetKind.NODE : TargetKind.MASTER)
            .leaseMs(isDrain ? 0 : LEASE_MS)
            .executor(isDrain ? 0 : 1 + random.below(EXECUTORS))
            .partOf(random.below(4) == 0 ? latest(random) : 0)
            .spreadMs(random.below(1_000))
            .atDeadline(DeadlineAction.get((short)random.below(3)))
            .allowsJoins(BooleanType.get((short)random.below(2)))
            .isKept(BooleanType.get((short)random.below(2)))
            .isForced(BooleanType.get((short)random.below(2)))
            .requestedBy("operator")
            .reason("")
            .parameters("").encodedLength();
    }

    private int update(final SeededRandom random)
    {
        return new UpdateOperationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .operationId(latest(random))
            .executor(1 + random.below(EXECUTORS))
            .done(random.below(10))
            .total(10)
            .code(RefusalCode.NONE)
            .state(STATES[random.below(STATES.length)])
            .phase("").encodedLength();
    }

    /** Returns a message that drains a game node, and moves its instances. */
    public DirectBuffer drainWithMoves(final int nodeId)
    {
        return copy(new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .operationKey(FIRST_KEY + KEYS + ++begun).target(nodeId).timeoutMs(60_000)
            .kind(OperationKind.DRAIN).targetKind(TargetKind.NODE).leaseMs(0).executor(0).partOf(0).spreadMs(0)
            .atDeadline(DeadlineAction.KEEP).allowsJoins(BooleanType.FALSE).isKept(BooleanType.FALSE)
            .isForced(BooleanType.TRUE).movesInstances(BooleanType.TRUE)
            .requestedBy("operator").reason("").parameters("").encodedLength());
    }

    /** Returns a message that cancels an operation. */
    public DirectBuffer cancel(final long operationId)
    {
        return copy(encodeCancel(operationId));
    }

    private int encodeCancel(final long operationId)
    {
        return new CancelOperationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .operationId(operationId)
            .requestedBy("operator").encodedLength();
    }

    /** Returns the id of one of the latest operations. Other operators begin some too, and requests are lost. */
    private long latest(final SeededRandom random)
    {
        return Math.max(1, begun + LATEST - random.below(3 * LATEST));
    }
}
