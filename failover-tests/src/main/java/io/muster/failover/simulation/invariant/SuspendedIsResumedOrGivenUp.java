package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelNode;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.master.engine.command.ApplyResult;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** No node stays suspended beyond the reclaim time, or while the master hears from it again and again. */
final class SuspendedIsResumedOrGivenUp implements Invariant
{
    /** A standby may find a node silent just after the master has heard it. */
    private static final int HEARD_TICKS_MAX = 10;

    /** By node: the ticks at which it was suspended although it had been heard since the previous tick. */
    private final Map<Integer, Integer> heardTicks = new HashMap<>();
    private final Map<Integer, Long> silentMs = new HashMap<>();
    private MasterModel model;
    private TableScan nodes;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
        nodes = new TableScan(model.engine(), "nodes");
    }

    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        for (final ModelNode node : entry.kind() == LogEntry.LogEntryKind.TICK ? model.nodes() : List.<ModelNode>of())
        {
            final boolean isSuspended = node.isUp() && nodes.get(node.id(), "suspended") != 0;
            final long nowSilentMs = model.silentMs(node);
            final Long before = silentMs.put(node.id(), nowSilentMs);
            final int heard = isSuspended && !node.isStopped() && nowSilentMs < model.settings().leaseMs() ?
                heardTicks.getOrDefault(node.id(), 0) + (before != null && nowSilentMs < before ? 1 : 0) : 0;
            heardTicks.put(node.id(), heard);
            if (isSuspended && (heard > HEARD_TICKS_MAX ||
                nowSilentMs >= model.settings().leaseMs() + model.settings().reclaimMs()))
            {
                throw violation("after %s node %d is suspended; it is silent for %d ms", entry, node.id(), nowSilentMs);
            }
        }
    }
}
