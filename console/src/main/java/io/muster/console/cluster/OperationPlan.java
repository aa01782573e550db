package io.muster.console.cluster;

import io.muster.console.operate.OperationClient.OperationSteps;
import io.muster.console.operate.OperationRequest;

/**
 * An operation whose preconditions hold, and which has not begun.
 *
 * @param stepsOrNull null if the masters carry the operation out.
 * @param isLong      true if the steps can take longer than a client waits for a reply.
 */
public record OperationPlan(OperationRequest request, OperationSteps stepsOrNull, boolean isLong)
{
    /** Returns an operation that the masters carry out. */
    public static OperationPlan ofMasters(final OperationRequest request)
    {
        return new OperationPlan(request, null, false);
    }
}
