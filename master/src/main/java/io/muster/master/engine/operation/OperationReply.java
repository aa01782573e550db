package io.muster.master.engine.operation;

import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;

/** The result of the last message about an operation. It is not replicated state: only the leader sends it. */
public final class OperationReply
{
    private long operationId;
    private RefusalCode code = RefusalCode.NONE;
    private OperationState state = OperationState.NULL_VAL;
    private boolean isCancelled;

    void set(final long newOperationId, final RefusalCode newCode, final OperationState newState,
        final boolean isNowCancelled)
    {
        operationId = newOperationId;
        code = newCode;
        state = newState;
        isCancelled = isNowCancelled;
    }

    /** Returns the id of the operation, or 0 if there is none. */
    public long operationId()
    {
        return operationId;
    }

    /** Returns the reason why nothing changed, or NONE. */
    public RefusalCode code()
    {
        return code;
    }

    /** Returns the state of the operation after the message. */
    public OperationState state()
    {
        return state;
    }

    /** True if an operator wants the operation to end. */
    public boolean isCancelled()
    {
        return isCancelled;
    }
}
