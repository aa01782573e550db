package io.muster.master.engine.operation;

import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;

/** Carries out an operation in the log entry that requests it. */
@FunctionalInterface
public interface ImmediateChange
{
    /**
     * Checks the target, then changes the state.
     *
     * @param kind        KICK or CLOSE_INSTANCE.
     * @param operationId of the operation, whose reason is the text for players.
     * @return NONE, or the reason for which nothing was changed.
     */
    RefusalCode apply(OperationKind kind, long target, long operationId);
}
