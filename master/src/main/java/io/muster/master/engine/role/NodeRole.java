package io.muster.master.engine.role;

import io.muster.codecs.NodeKind;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.RolePart;

/** The rules that differ between kinds of nodes. */
public interface NodeRole
{
    /** Returns the flow of messages that nodes of this role may send to the master. */
    Flow commands();

    /** True if all fields of the role's part of a registration are valid. */
    boolean isWellFormed(RolePart part);

    /** True if nodes of this role are notified when a node of a kind comes up or goes down. */
    boolean isNotifiedOf(NodeKind kind);

    /** Cleans up the users or instances of a lost node, if nodes of this role carry any. */
    default void onNodeLost(final Node lost)
    {
    }
}
