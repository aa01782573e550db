package io.muster.failover.simulation.model;

import io.muster.codecs.BeginOperationDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelOperationDecoder;
import io.muster.codecs.DeadlineAction;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TargetKind;
import io.muster.codecs.UpdateOperationDecoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The operations of operators in the model: their locks, leases, deadlines and ends. */
public final class ModelOperations
{
    private static final int ACTIVE_MAX = 64;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MasterModel model;
    private final ModelUsers users;
    private final ModelDrains drains;
    /** The operation with id 1 is the first. */
    private final List<ModelOperation> operations = new ArrayList<>();
    private final Map<Long, ModelOperation> active = new TreeMap<>();
    private final Set<Long> keys = new HashSet<>();
    private boolean wasAnyDraining;

    /** An operation in the model. */
    static final class ModelOperation
    {
        final long id;
        final OperationKind kind;
        final long target;
        final String lock;
        final long partOf;
        final long leaseMs;
        final long beganMs;
        final int reasonBytes;
        OperationState state = OperationState.RUNNING;
        boolean isCancelled;
        long executor;
        long deadlineMs;
        long leaseUntilMs;
        int spreadMs;
        DeadlineAction atDeadline;

        ModelOperation(final long id, final BeginOperationDecoder request, final long nowMs, final long timestampMs)
        {
            this.id = id;
            kind = request.kind();
            target = request.target();
            lock = lockOf(kind, request.targetKind(), target);
            partOf = request.partOf();
            leaseMs = request.leaseMs();
            executor = request.executor();
            deadlineMs = nowMs + request.timeoutMs();
            leaseUntilMs = nowMs + leaseMs;
            spreadMs = request.spreadMs();
            atDeadline = request.atDeadline();
            beganMs = timestampMs;
            request.skipRequestedBy();
            reasonBytes = request.reasonLength();
        }

        private static String lockOf(final OperationKind kind, final TargetKind targetKind, final long target)
        {
            return switch (kind)
            {
                case PROMOTE, DEMOTE, ROLL, FINALIZE, RESTORE, DRILL -> "cluster";
                case DRAIN, REPLACE, START, STOP, RESTART ->
                    targetKind == TargetKind.MASTER ? "cluster" : targetKind == TargetKind.NODE ? "node " + target : "";
                case ADD_SHARD -> "shards";
                default -> "";
            };
        }

        boolean isActive()
        {
            return state == OperationState.RUNNING || state == OperationState.PAUSED;
        }
    }

    ModelOperations(final MasterModel model, final ModelUsers users)
    {
        this.model = model;
        this.users = users;
        drains = new ModelDrains(model, users, this);
    }

    ModelDrains drains()
    {
        return drains;
    }

    /** Returns an operation, or null. */
    ModelOperation find(final long id)
    {
        return id > 0 && id <= operations.size() ? operations.get((int)id - 1) : null;
    }

    /** Returns the number of operations, of which some have ended. */
    public int count()
    {
        return operations.size();
    }

    /** Returns the state of an operation. @param id from 1 to {@link #count}. */
    public OperationState stateOf(final long id)
    {
        return find(id).state;
    }

    /** True if an operator has cancelled the operation. */
    public boolean isCancelled(final long id)
    {
        return find(id).isCancelled;
    }

    /** True if the process of a node has started during the running roll. */
    boolean isRolled(final ModelNode node)
    {
        return node.incarnation >= active.values().stream()
            .filter((operation) -> operation.kind == OperationKind.ROLL && operation.state == OperationState.RUNNING)
            .mapToLong((roll) -> roll.beganMs).max().orElse(Long.MAX_VALUE);
    }

    /** True if a drain was running before the last tick. */
    public boolean wasAnyDraining()
    {
        return wasAnyDraining;
    }

    /** True for a message about operations. */
    public static boolean isOne(final DirectBuffer message)
    {
        return switch (FrameSchema.templateId(message, 0))
        {
            case BeginOperationDecoder.TEMPLATE_ID, UpdateOperationDecoder.TEMPLATE_ID,
                CancelOperationDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Applies a valid message about operations. */
    void apply(final DirectBuffer payload, final long timestampMs)
    {
        switch (FrameSchema.templateId(payload, 0))
        {
            case BeginOperationDecoder.TEMPLATE_ID ->
                begin(new BeginOperationDecoder().wrapAndApplyHeader(payload, 0, header), timestampMs);
            case UpdateOperationDecoder.TEMPLATE_ID ->
                update(new UpdateOperationDecoder().wrapAndApplyHeader(payload, 0, header));
            default -> cancel(new CancelOperationDecoder().wrapAndApplyHeader(payload, 0, header).operationId());
        }
    }

    private void begin(final BeginOperationDecoder request, final long timestampMs)
    {
        if (!keys.add(request.operationKey()))
        {
            return;
        }
        final ModelOperation operation =
            new ModelOperation(operations.size() + 1L, request, model.nowMs, timestampMs);
        operations.add(operation);
        final boolean isForced = request.isForced() == BooleanType.TRUE;
        if (isLocked(operation) || active.size() >= ACTIVE_MAX ||
            operation.kind == OperationKind.DRAIN && !drains.isPossible((int)operation.target, isForced))
        {
            operation.state = OperationState.REFUSED;
        }
        else if (operation.kind == OperationKind.KICK)
        {
            kick(operation);
        }
        else if (operation.kind == OperationKind.CLOSE_INSTANCE)
        {
            closeInstance(operation);
        }
        else
        {
            active.put(operation.id, operation);
            if (operation.kind == OperationKind.DRAIN)
            {
                drains.begin(operation, request.allowsJoins() == BooleanType.TRUE,
                    request.isKept() == BooleanType.TRUE);
            }
        }
    }

    /** A step of an operation does not need the lock of that operation. */
    private boolean isLocked(final ModelOperation operation)
    {
        return !operation.lock.isEmpty() && active.values().stream().anyMatch(
            (other) -> other.lock.equals(operation.lock) && other.id != operation.partOf);
    }

    private void kick(final ModelOperation operation)
    {
        final ModelUser user = model.users.get(operation.target);
        operation.state = user == null ? OperationState.REFUSED : OperationState.DONE;
        if (user != null)
        {
            model.kicks.kick(user, operation.reasonBytes);
        }
    }

    private void closeInstance(final ModelOperation operation)
    {
        final ModelInstance instance = model.instances.get(operation.target);
        operation.state = instance == null ? OperationState.REFUSED : OperationState.DONE;
        if (instance != null)
        {
            users.end(instance, SeatReason.CLOSED_BY_OPERATOR, operation.reasonBytes);
        }
    }

    private void update(final UpdateOperationDecoder report)
    {
        final ModelOperation operation = active.get(report.operationId());
        if (operation != null && operation.leaseMs > 0 &&
            (operation.executor == report.executor() || operation.state == OperationState.PAUSED))
        {
            operation.executor = report.executor();
            operation.leaseUntilMs = model.nowMs + operation.leaseMs;
            become(operation, report.state());
        }
    }

    /** Nobody would continue a cancelled operation, so it ends instead of a pause. */
    void become(final ModelOperation operation, final OperationState state)
    {
        operation.state =
            state == OperationState.PAUSED && operation.isCancelled ? OperationState.CANCELLED : state;
        if (!operation.isActive())
        {
            active.remove(operation.id);
        }
    }

    /** The executor ends a running operation, except a drain. */
    private void cancel(final long id)
    {
        final ModelOperation operation = find(id);
        if (operation != null && (operation.isActive() || drains.isClosedBy(operation)))
        {
            operation.isCancelled = true;
            drains.cancel(operation);
            if (operation.isActive() && (operation.leaseMs == 0 || operation.state == OperationState.PAUSED))
            {
                become(operation, OperationState.CANCELLED);
            }
        }
    }

    /** Applies leases and deadlines. */
    void enforceDeadlines()
    {
        wasAnyDraining = active.values().stream().anyMatch((operation) -> operation.kind == OperationKind.DRAIN);
        for (final ModelOperation operation : List.copyOf(active.values()))
        {
            final boolean isDrain = operation.kind == OperationKind.DRAIN;
            if (isDrain)
            {
                drains.update(operation);
            }
            if (operation.isActive() && operation.deadlineMs <= model.nowMs)
            {
                if (!isDrain || drains.onDeadline(operation))
                {
                    become(operation, OperationState.FAILED);
                }
            }
            else if (operation.state == OperationState.RUNNING && operation.leaseMs > 0 &&
                operation.leaseUntilMs <= model.nowMs)
            {
                become(operation, OperationState.PAUSED);
            }
        }
    }
}
