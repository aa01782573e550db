package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient.OperationSteps;
import io.muster.operations.operate.OperationRequest;

import java.util.List;

/**
 * An operation whose preconditions hold, and which has not begun.
 *
 * @param stepsOrNull null if the masters carry the operation out.
 * @param isLong      true if the steps can take longer than a client waits for a reply.
 * @param warnings    sentences for the operator, which are too long for the log.
 */
public record OperationPlan(OperationRequest request, OperationSteps stepsOrNull, boolean isLong, List<String> warnings)
{
    public OperationPlan(final OperationRequest request, final OperationSteps stepsOrNull, final boolean isLong)
    {
        this(request, stepsOrNull, isLong, List.of());
    }

    /** Returns an operation of this plan with its {@code warnings}, if there are any. */
    public Operation withWarnings(final Operation operation)
    {
        final ObjectNode row = operation.row().deepCopy();
        warnings.forEach((it) -> row.withArray("warnings").add(it));
        return new Operation(row);
    }

    /** Returns an operation that the masters carry out. */
    public static OperationPlan ofMasters(final OperationRequest request)
    {
        return new OperationPlan(request, null, false);
    }
}
