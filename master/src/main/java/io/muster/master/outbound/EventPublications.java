package io.muster.master.outbound;

/** The connections to all nodes, by the node's slot. The sender's thread owns them. */
public interface EventPublications
{
    /** The result of {@link #slotOf} for an unknown node. */
    int NO_SLOT = -1;

    /** Returns the number of slots in use. */
    int count();

    /** Returns a slot in use, by index from 0 to {@link #count()} - 1. */
    int slot(int index);

    /** Returns the slot of a node, or {@link #NO_SLOT}. */
    int slotOf(int nodeId);

    /** Returns the connection to the node in a slot, or null while it is not open. */
    EventPublication publication(int slot);
}
