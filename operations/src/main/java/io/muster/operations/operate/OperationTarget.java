package io.muster.operations.operate;

import io.muster.codecs.TargetKind;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

/** The target of an operation. @param id a member id, a node id, or the id of a user or an instance. */
public record OperationTarget(TargetKind kind, long id)
{
    /** The whole cluster. */
    public static final OperationTarget CLUSTER = new OperationTarget(TargetKind.CLUSTER, 0);

    /** Returns the target for any process of a cluster. */
    public static OperationTarget of(final LocalNode node)
    {
        return new OperationTarget(
            node.spec().kind() == ProcessKind.MASTER ? TargetKind.MASTER : TargetKind.NODE, node.spec().nodeId());
    }
}
