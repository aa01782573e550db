package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationDecoder;
import io.muster.codecs.RefusalCode;

/** Carries out an operation that ends in the log entry that begins it, or begins a move, which ends later. */
@FunctionalInterface
public interface ImmediateChange
{
    /**
     * Makes the change.
     *
     * @param request a KICK of a user, or a CLOSE_INSTANCE or a MOVE of an instance.
     * @return the reason for which nothing was changed, or NONE.
     */
    RefusalCode apply(BeginOperationDecoder request, long operationId);
}
