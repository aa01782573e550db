package io.muster.operations.operate.node;

import io.muster.operations.local.LocalNode;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationProgress;

/**
 * The kill of a node while simulated players play. The console provides it by {@code ServiceLoader}, so the admin API
 * loads the players and their SDK only when an operator requests a drill.
 */
public interface NodeDrill
{
    /** Returns the verdict of the players. */
    String run(HostedNodes control, LocalNode node, Operation operation, OperationProgress progress);
}
