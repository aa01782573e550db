package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelNode;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.outbox.Outbox;

/** An outbox has exactly the events that its node has not acknowledged, within its limit. */
final class OutboxBounded implements Invariant
{
    private MasterModel model;
    private int nextSlot;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    /** Checks one slot per entry, in turn. */
    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        if (replica.applied() == entry)
        {
            nextSlot = (nextSlot + 1) % Math.max(1, replica.engine().nodes().slotsUsed());
            check(replica, entry, nextSlot);
        }
    }

    @Override
    public void onFullCheck(final SimulatedReplica replica, final LogEntry entry)
    {
        for (int slot = 0; slot < replica.engine().nodes().slotsUsed(); slot++)
        {
            check(replica, entry, slot);
        }
    }

    private void check(final SimulatedReplica replica, final LogEntry entry, final int slot)
    {
        final NodeView nodes = replica.engine().nodes();
        if (!nodes.isTaken(slot))
        {
            return;
        }
        final Outbox outbox = nodes.outbox(slot);
        final ModelNode node = model.node(nodes.nodeId(slot));
        if (node == null || outbox.bytes() != node.bytes() || outbox.bytes() > model.outboxBytesMax() ||
            outbox.firstSeq() != node.firstSeq() || outbox.lastSeq() != node.sentEvents().size())
        {
            throw violation("after %s the outbox of node %d has events %d to %d in %d bytes, not %s", entry,
                nodes.nodeId(slot), outbox.firstSeq(), outbox.lastSeq(), outbox.bytes(), node == null ? "none" :
                    node.firstSeq() + " to " + node.sentEvents().size() + " in " + node.bytes());
        }
        if (node.isUp() != nodes.isUp(slot) || node.incarnation() != nodes.incarnation(slot))
        {
            throw violation("after %s node %d is %s in incarnation %d, unlike in the model", entry, node.id(),
                nodes.isUp(slot) ? "up" : "down", nodes.incarnation(slot));
        }
    }
}
