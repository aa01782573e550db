package io.muster.console.operate;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The operations of a cluster, read from its masters or through its admin API. */
public interface Operations
{
    /** Interval at which a running operation is read. */
    int POLL_MS = 250;
    /** The master's limit of operations that have not ended. */
    int ACTIVE_MAX = 64;

    /** Returns an operation. @throws CodedException OPERATION_UNKNOWN or REPLICAS_UNREACHABLE. */
    Operation find(long id);

    /** Returns the latest operations that satisfy conditions like those of {@code muster find}, newest first. */
    List<Operation> find(String where, int rowsMax);

    /**
     * Cancels an operation. Its executor ends it soon; without an executor it has ended.
     *
     * @param by name of the operator.
     * @throws CodedException OPERATION_UNKNOWN, OPERATION_ENDED or NOBODY_LEADS.
     */
    Operation cancel(long id, String by);

    /** Returns the operations that have started and not ended. */
    default List<Operation> findActive()
    {
        return Stream.of("running", "paused").flatMap((state) -> find("state=" + state, ACTIVE_MAX).stream()).toList();
    }

    /**
     * Waits until an operation has ended. While the leader changes, no replica may reply, and the wait continues.
     *
     * @param listener receives the operation at an interval until then.
     */
    default Operation awaitEnd(final Operation begun, final Consumer<Operation> listener)
    {
        // A replica that is slightly behind may not know a new operation yet.
        final long knownNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(OperationClient.APPLIED_MS);
        Operation operation = begun;
        while (operation.isActive())
        {
            listener.accept(operation);
            Await.delay(POLL_MS);
            operation = findAgain(operation, System.nanoTime() - knownNs < 0);
        }
        return operation;
    }

    private Operation findAgain(final Operation last, final boolean isNew)
    {
        try
        {
            return find(last.id());
        }
        catch (final CodedException ex)
        {
            if (ex.error() != ErrorCode.REPLICAS_UNREACHABLE && !(isNew && ex.error() == ErrorCode.OPERATION_UNKNOWN))
            {
                throw ex;
            }
            return last;
        }
    }
}
