package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.master.engine.command.ApplyResult;

/** A batch applies exactly those of its commands that were not applied before, and has the outcome of the model. */
final class CommandsAppliedOnce implements Invariant
{
    private final SimulatedReplica[] replicas = new SimulatedReplica[SimulatedCluster.MEMBERS];
    private final long[] applied = new long[SimulatedCluster.MEMBERS];
    private MasterModel model;
    private LogEntry latest;
    private long latestCommands;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    @Override
    public void onApplied(final SimulatedReplica replica, final LogEntry entry)
    {
        final int memberId = replica.memberId();
        final long before = replicas[memberId] == replica ? applied[memberId] : 0;
        replicas[memberId] = replica;
        applied[memberId] = replica.engine().commandsApplied();
        latest = entry;
        latestCommands = applied[memberId] - before;
    }

    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        // A replica that was given a corrupted batch may have another outcome; its digest shows the difference.
        if (outcome != expected && !replica.isLatestCorrupted())
        {
            throw violation("the outcome of %s was %s, not %s", entry, outcome, expected);
        }
        if (entry == latest && latestCommands != model.commands())
        {
            throw violation("%s applied %d commands, not %d", entry, latestCommands, model.commands());
        }
    }
}
