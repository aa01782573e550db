package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationDecoder;
import io.muster.codecs.CancelOperationDecoder;
import io.muster.codecs.Capability;
import io.muster.codecs.DeadlineAction;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.UpdateOperationDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;

/** Checks the messages about operations, and applies them. */
public final class OperationCommands implements Feature
{
    /** Longest timeout of an operation, in milliseconds: a week. */
    public static final int TIMEOUT_MS_MAX = 604_800_000;
    /** Longest lease of an executor, in milliseconds. */
    public static final int LEASE_MS_MAX = 600_000;
    /** Shortest lease of an executor, in milliseconds. */
    public static final int LEASE_MS_MIN = 1_000;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BeginOperationDecoder begin = new BeginOperationDecoder();
    private final UpdateOperationDecoder update = new UpdateOperationDecoder();
    private final CancelOperationDecoder cancel = new CancelOperationDecoder();
    private final OperationReply reply = new OperationReply();
    private final LogClock clock;
    private final FeatureLevel level;
    private final ImmediateChange immediate;
    private final OperationDirectory operations;
    private final OperationBeginning beginning;
    private final OperationUpdates updates;
    private int templateId;

    /**
     * @param drains    carries out the drains of nodes.
     * @param clock     of the log, which begins each entry before a method here is called.
     * @param immediate carries out the operations that end at once, and begins moves.
     */
    public OperationCommands(
        final OperationDirectory operations,
        final NodeDrains drains,
        final LogClock clock,
        final FeatureLevel level,
        final ImmediateChange immediate)
    {
        this.level = level;
        this.clock = clock;
        this.immediate = immediate;
        this.operations = operations;
        beginning = new OperationBeginning(operations, drains, clock);
        updates = new OperationUpdates(operations, drains, clock);
    }

    /** True if the fields of a whole message about an operation are in range. {@link #apply} requires that. */
    public boolean isValid(final DirectBuffer buffer, final int offset)
    {
        templateId = FrameSchema.templateId(buffer, offset);
        return switch (templateId)
        {
            case BeginOperationDecoder.TEMPLATE_ID -> isValid(begin.wrapAndApplyHeader(buffer, offset, header));
            case UpdateOperationDecoder.TEMPLATE_ID -> isValid(update.wrapAndApplyHeader(buffer, offset, header));
            default -> cancel.wrapAndApplyHeader(buffer, offset, header).operationId() > 0;
        };
    }

    private boolean isValid(final BeginOperationDecoder request)
    {
        final int leaseMs = request.leaseMs();
        return request.operationKey() > 0 && request.target() >= 0 && request.partOf() >= 0 &&
            request.timeoutMs() > 0 && request.timeoutMs() <= TIMEOUT_MS_MAX &&
            request.kind() != OperationKind.NULL_VAL && request.kind() != OperationKind.SBE_UNKNOWN &&
            request.targetKind() != TargetKind.NULL_VAL && request.targetKind() != TargetKind.SBE_UNKNOWN &&
            level.has(request.kind()) && level.has(request.targetKind()) &&
            request.spreadMs() >= 0 && request.spreadMs() <= NodeDrains.SPREAD_MS_MAX &&
            request.atDeadline() != DeadlineAction.NULL_VAL && request.atDeadline() != DeadlineAction.SBE_UNKNOWN &&
            (request.kind() != OperationKind.DRAIN || request.targetKind() == TargetKind.NODE) &&
            (isOfMasters(request.kind()) ?
                leaseMs == 0 && (request.target() < Integer.MAX_VALUE || isImmediate(request.kind())) :
                leaseMs >= LEASE_MS_MIN && leaseMs <= LEASE_MS_MAX && request.executor() > 0);
    }

    /** True if the masters carry out such operations themselves. */
    private static boolean isOfMasters(final OperationKind kind)
    {
        return LeaderChange.isLeaderChange(kind) || kind == OperationKind.DRAIN || isImmediate(kind);
    }

    private static boolean isImmediate(final OperationKind kind)
    {
        return kind == OperationKind.KICK || kind == OperationKind.CLOSE_INSTANCE || kind == OperationKind.MOVE;
    }

    private boolean isValid(final UpdateOperationDecoder report)
    {
        return report.operationId() > 0 && report.executor() > 0 && report.done() >= 0 && report.total() >= 0 &&
            report.code() != RefusalCode.SBE_UNKNOWN && report.code() != RefusalCode.NULL_VAL &&
            level.has(report.code()) && mayReport(report.state());
    }

    private static boolean mayReport(final OperationState state)
    {
        return switch (state)
        {
            case RUNNING, DONE, FAILED, PAUSED, CANCELLED -> true;
            case REFUSED, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }

    /**
     * Applies the message that {@link #isValid} has checked last.
     *
     * @param position of its log entry.
     */
    public void apply(final long position)
    {
        final int operation;
        final RefusalCode code;
        if (templateId == BeginOperationDecoder.TEMPLATE_ID)
        {
            operation = beginning.apply(begin, position);
            code = operation != Slab.NONE && isImmediate(begin.kind()) &&
                operations.stateOf(operation) == OperationState.RUNNING ? carryOut(operation) : beginning.code();
        }
        else
        {
            final boolean isUpdate = templateId == UpdateOperationDecoder.TEMPLATE_ID;
            operation = operations.find(isUpdate ? update.operationId() : cancel.operationId());
            code = operation == Slab.NONE ? RefusalCode.OPERATION_UNKNOWN :
                isUpdate ? updates.update(operation, update) : updates.cancel(operation, cancel);
        }
        answer(operation, code);
    }

    private RefusalCode carryOut(final int operation)
    {
        final RefusalCode code = immediate.apply(begin, operations.slab().get(operation, OperationDirectory.ID));
        if (code != RefusalCode.NONE || begin.kind() != OperationKind.MOVE)
        {
            operations.end(operation, code == RefusalCode.NONE ? OperationState.DONE : OperationState.REFUSED, code,
                clock.timestampMs());
        }
        return code;
    }

    private void answer(final int operation, final RefusalCode code)
    {
        if (operation == Slab.NONE)
        {
            reply.set(0, code, OperationState.REFUSED, false);
            return;
        }
        final Slab slab = operations.slab();
        reply.set(slab.get(operation, OperationDirectory.ID), code, operations.stateOf(operation),
            slab.get(operation, OperationDirectory.IS_CANCELLED) == 1);
    }

    /** Returns the result of the last {@link #apply}. */
    public OperationReply reply()
    {
        return reply;
    }

    /** Applies the result of an election to the running change of the leader, if there is one. */
    public void onLeader(final int memberId)
    {
        updates.onLeader(memberId, level.has(Capability.REPEATED_HANDOVERS));
    }

    /** Ends the operations whose deadline has passed, and pauses those whose executor is silent. */
    @Override
    public void tick()
    {
        updates.enforceDeadlines();
    }
}
