package io.muster.operations.operate.leader;

import io.muster.codecs.OperationKind;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.operate.leader.LeaderChangeChecks.Conditions;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A request to change the leader, and its result. The masters carry it out. */
public final class LeaderChangeRequest
{
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Set<ErrorCode> UNCONFIRMED =
        Set.of(ErrorCode.REPLICAS_UNREACHABLE, ErrorCode.NOBODY_LEADS, ErrorCode.RESULT_UNKNOWN);

    private final OperationClient client;
    private final OperationRequest request;
    private Operation operation;

    private LeaderChangeRequest(final OperationClient client, final OperationRequest request)
    {
        this.client = client;
        this.request = request;
    }

    /** Returns a request to make a master the leader. */
    public static LeaderChangeRequest promote(final LocalCluster cluster, final LocalNode target, final String reason)
    {
        return new LeaderChangeRequest(new OperationClient(cluster),
            OperationRequest.of(OperationKind.PROMOTE, OperationTarget.of(target), reason).withTimeout(TIMEOUT));
    }

    /** Returns a request to make any other master the leader. */
    public static LeaderChangeRequest demote(final LocalCluster cluster, final LocalNode leader, final String reason)
    {
        return new LeaderChangeRequest(new OperationClient(cluster),
            OperationRequest.of(OperationKind.DEMOTE, OperationTarget.of(leader), reason).withTimeout(TIMEOUT));
    }

    /** Returns the same request with another time after which the masters give up. */
    public LeaderChangeRequest withTimeout(final Duration timeout)
    {
        return new LeaderChangeRequest(client, request.withTimeout(timeout));
    }

    /** Returns the same request, which another client sends. */
    public LeaderChangeRequest through(final OperationClient other)
    {
        return new LeaderChangeRequest(other, request);
    }

    /**
     * Checks that the leader can change now.
     *
     * @param target             name of the next leader, or null if it can be any other master.
     * @param expectedTermOrNull the check fails in another term.
     * @throws CodedException with the condition that does not hold.
     */
    public static void requirePossible(
        final LocalCluster cluster, final String target, final Long expectedTermOrNull)
    {
        // The log refuses the request while another operation is running.
        new LeaderChangeChecks(() -> MasterStates.read(cluster), Optional::empty)
            .await(target, new Conditions(0, false, null, expectedTermOrNull));
    }

    /**
     * Sends the request, and does not wait for its result.
     *
     * @return the id of the operation.
     * @throws CodedException OPERATION_RUNNING or another refusal; RESULT_UNKNOWN.
     */
    public long begin()
    {
        if (!Await.within(resultMs(), () -> read(() -> client.begin(request))))
        {
            throw new CodedException(ErrorCode.RESULT_UNKNOWN, "no master has confirmed the request");
        }
        return operation.id();
    }

    /**
     * Waits for the result.
     *
     * @return the name of the new leader.
     * @throws CodedException ENDED_OTHERWISE or RESULT_UNKNOWN.
     */
    public String awaitLeader()
    {
        final Operation begun = operation;
        if (!client.notice().during(() -> begun + "  waiting for the election",
            () -> Await.within(resultMs(), () -> read(() -> client.find(begun.id())) && !operation.isActive())))
        {
            throw new CodedException(ErrorCode.RESULT_UNKNOWN, operation + " has no result yet");
        }
        final String leader = operation.text("leader");
        if (!operation.isDone())
        {
            throw new CodedException(ErrorCode.ENDED_OTHERWISE, leader.isEmpty() ?
                operation + ": the leader did not change within " + request.timeout().toSeconds() + " s" :
                operation + ": " + leader + " leads now");
        }
        return leader;
    }

    /** The masters do not count the time of a long election towards the timeout. */
    private long resultMs()
    {
        return 3 * request.timeout().toMillis();
    }

    /** Reads the operation. While the leader changes, no master may reply; the request can be repeated. */
    private boolean read(final Supplier<Operation> reader)
    {
        try
        {
            operation = reader.get();
            return true;
        }
        catch (final CodedException ex)
        {
            if (!UNCONFIRMED.contains(ex.error()))
            {
                throw ex;
            }
            return false;
        }
    }

    /** Returns the operation as it was read last. */
    public Operation operation()
    {
        return operation;
    }
}
