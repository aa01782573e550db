package io.muster.operations.operate;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.operations.progress.WaitNotice;
import org.agrona.concurrent.SystemNanoClock;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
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

    /** Returns the position of the log that a replica has applied. @throws CodedException REPLICAS_UNREACHABLE. */
    long position();

    /** Returns the receiver of sentences about long waits, and about processes that have restarted. */
    WaitNotice notice();

    /** Returns the operations that have started and not ended. */
    default List<Operation> findActive()
    {
        return Stream.of("running", "paused").flatMap((state) -> find("state=" + state, ACTIVE_MAX).stream()).toList();
    }

    /**
     * Waits until an operation has ended. While the leader changes, no replica may reply, and the wait continues.
     *
     * @param listener receives the operation at an interval until then.
     * @throws CodedException RESULT_UNKNOWN if no master replies or leads for two minutes.
     */
    default Operation awaitEnd(final Operation begun, final Consumer<Operation> listener)
    {
        return new OperationWait(this, SystemNanoClock.INSTANCE, Await::delay).awaitEnd(begun, listener);
    }

    /** Waits for a command that shows no progress itself. The {@link #notice} receives the progress of a long wait. */
    default Operation awaitEnd(final Operation begun)
    {
        final AtomicReference<Operation> latest = new AtomicReference<>(begun);
        return notice().during(() -> OperationText.progress(latest.get()), () -> awaitEnd(begun, latest::set));
    }
}
