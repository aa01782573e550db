package io.muster.failover.history.check;

/** The sequential specification of one key. States need equals and hashCode. */
public interface SequentialModel<S, T>
{
    /** The state before any operation. */
    S initialState();

    /**
     * Returns the state after an operation, or null if its result is impossible in this state. An operation without a
     * reply is applied as requested; null if it would have no effect.
     */
    S step(S state, T call, boolean isCompleted);
}
