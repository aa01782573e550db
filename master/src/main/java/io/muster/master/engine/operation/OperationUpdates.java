package io.muster.master.engine.operation;

import io.muster.codecs.CancelOperationDecoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UpdateOperationDecoder;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Slab;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies reports, cancellations and deadlines to operations. The masters carry out an operation without an executor.
 * Any other executor must report in time: otherwise the operation is paused, and another process can continue it.
 */
final class OperationUpdates
{
    /** The time that a lost election takes from a change of the leader, and that must remain for another election. */
    private static final long ELECTION_MS = 1_000;

    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final OperationDirectory operations;
    private final LeaderChange leaderChange;
    private final NodeDrains drains;
    private final Slab slab;
    private final LogClock clock;

    OperationUpdates(final OperationDirectory operations, final NodeDrains drains, final LogClock clock)
    {
        this.drains = drains;
        this.operations = operations;
        this.clock = clock;
        leaderChange = new LeaderChange(operations);
        slab = operations.slab();
    }

    /** Applies a report of the executor. Returns the reason for which it was refused, or NONE. */
    RefusalCode update(final int operation, final UpdateOperationDecoder report)
    {
        final boolean isExecutor = slab.get(operation, OperationDirectory.EXECUTOR) == report.executor();
        final OperationState state = operations.stateOf(operation);
        if (!operations.isActive(operation))
        {
            // The reply to the report of the end may have been lost, so the executor repeats it.
            return isExecutor && state == report.state() ? RefusalCode.NONE : RefusalCode.OPERATION_ENDED;
        }
        if (slab.get(operation, OperationDirectory.LEASE_MS) == 0 || !isExecutor && state != OperationState.PAUSED)
        {
            return RefusalCode.OTHER_EXECUTOR;
        }
        slab.put(operation, OperationDirectory.EXECUTOR, report.executor());
        slab.put(operation, OperationDirectory.DONE, report.done());
        slab.put(operation, OperationDirectory.TOTAL, report.total());
        slab.put(operation, OperationDirectory.UPDATED_MS, clock.timestampMs());
        slab.put(operation, OperationDirectory.LEASE_UNTIL_MS,
            clock.nowMs() + slab.get(operation, OperationDirectory.LEASE_MS));
        report.wrapPhase(text);
        slab.putText(operation, OperationDirectory.PHASE, text, 0, text.capacity());
        become(operation, report.state(), report.code());
        return RefusalCode.NONE;
    }

    private void become(final int operation, final OperationState state, final RefusalCode code)
    {
        if (state == OperationState.PAUSED)
        {
            pause(operation);
        }
        else if (state == OperationState.RUNNING)
        {
            operations.become(operation, state);
        }
        else
        {
            operations.end(operation, state, code, clock.timestampMs());
        }
    }

    /** Nobody else would end a cancelled operation without an executor. */
    private void pause(final int operation)
    {
        if (slab.get(operation, OperationDirectory.IS_CANCELLED) == 1)
        {
            operations.end(operation, OperationState.CANCELLED, RefusalCode.NONE, clock.timestampMs());
        }
        else
        {
            operations.become(operation, OperationState.PAUSED);
        }
    }

    /**
     * Cancels an operation. Its executor ends it with the next report; without an executor it ends at once.
     *
     * @return the reason for which it was refused, or NONE.
     */
    RefusalCode cancel(final int operation, final CancelOperationDecoder request)
    {
        final boolean isDrain = operations.kindOf(operation) == OperationKind.DRAIN;
        if (!operations.isActive(operation) && !(isDrain && drains.isClosed(operation)))
        {
            return operations.stateOf(operation) == OperationState.CANCELLED ?
                RefusalCode.NONE : RefusalCode.OPERATION_ENDED;
        }
        if (slab.get(operation, OperationDirectory.IS_CANCELLED) == 0)
        {
            slab.put(operation, OperationDirectory.IS_CANCELLED, 1);
            request.wrapRequestedBy(text);
            slab.putText(operation, OperationDirectory.CANCELLED_BY, text, 0, text.capacity());
        }
        if (isDrain)
        {
            drains.cancel(operation); // Also after its end, since the node still takes nobody.
        }
        if (operations.isActive(operation) && (slab.get(operation, OperationDirectory.LEASE_MS) == 0 ||
            operations.stateOf(operation) == OperationState.PAUSED))
        {
            operations.end(operation, OperationState.CANCELLED, RefusalCode.NONE, clock.timestampMs());
        }
        return RefusalCode.NONE;
    }

    /**
     * Applies the result of an election to the running change of the leader, if there is one.
     * <p>
     * The chosen replica loses if it is late or lacks the end of the log. The change then keeps running, so the winner
     * hands over again. The log's clock does not count a long election, so each lost election also moves the deadline.
     * That limits the number of elections.
     */
    void onLeader(final int memberId, final boolean mayRepeat)
    {
        final int operation = leaderChange.find();
        if (operation == Slab.NONE)
        {
            return;
        }
        final long deadlineMs = slab.get(operation, OperationDirectory.DEADLINE_MS) - ELECTION_MS;
        final boolean isTarget = leaderChange.memberId() == memberId;
        slab.put(operation, OperationDirectory.LEADER, memberId + 1L);
        if (isTarget == leaderChange.isPromotion())
        {
            operations.end(operation, OperationState.DONE, RefusalCode.NONE, clock.timestampMs());
        }
        else if (mayRepeat && deadlineMs - clock.nowMs() >= ELECTION_MS)
        {
            slab.put(operation, OperationDirectory.DEADLINE_MS, deadlineMs);
        }
        else
        {
            operations.end(operation, OperationState.FAILED, RefusalCode.OTHER_LEADER, clock.timestampMs());
        }
    }

    /** Ends the operations whose deadline has passed, and pauses those whose executor is silent. */
    void enforceDeadlines()
    {
        int operation = operations.first(OperationState.PAUSED);
        while (operation != Slab.NONE)
        {
            final int next = operations.next(operation);
            failIfLate(operation);
            operation = next;
        }
        operation = operations.first(OperationState.RUNNING);
        while (operation != Slab.NONE)
        {
            final int next = operations.next(operation);
            if (operations.kindOf(operation) == OperationKind.DRAIN)
            {
                updateDrain(operation);
            }
            else if (!failIfLate(operation) && slab.get(operation, OperationDirectory.LEASE_MS) > 0 &&
                slab.get(operation, OperationDirectory.LEASE_UNTIL_MS) <= clock.nowMs())
            {
                pause(operation);
            }
            operation = next;
        }
    }

    private void updateDrain(final int operation)
    {
        drains.update(operation);
        if (operations.isActive(operation) && isLate(operation) && drains.onDeadline(operation))
        {
            failIfLate(operation);
        }
    }

    private boolean isLate(final int operation)
    {
        return slab.get(operation, OperationDirectory.DEADLINE_MS) <= clock.nowMs();
    }

    private boolean failIfLate(final int operation)
    {
        if (!isLate(operation))
        {
            return false;
        }
        final boolean hasLostElection = slab.get(operation, OperationDirectory.LEADER) != 0;
        operations.end(operation, OperationState.FAILED,
            hasLostElection ? RefusalCode.OTHER_LEADER : RefusalCode.OPERATION_TIMED_OUT, clock.timestampMs());
        return true;
    }
}
