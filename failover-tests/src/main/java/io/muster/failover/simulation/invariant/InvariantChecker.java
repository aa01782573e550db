package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.LogObserver;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.log.SimulatedSnapshot;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.node.NodeObserver;
import io.muster.failover.simulation.node.SeatRoute;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.operation.OperationChecks;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Passes each event of the simulation to every invariant, and applies the log to the model. An entry is applied there
 * once a second replica has applied it with the same result, because from then on it must never be lost.
 */
public final class InvariantChecker implements LogObserver, NodeObserver
{
    private static final int STILL_ENTRIES = 256;

    private final MasterModel model;
    private final SimulationCounters counters;
    private final OnePrimaryPerEpoch pairs = new OnePrimaryPerEpoch();
    private final List<Invariant> invariants = new ArrayList<>(List.of(
        new AcknowledgedEntriesSurvive(),
        new ReplicaDigestsEqual(),
        new CommandsAppliedOnce(),
        new OnlyWitnessedEventsSent(),
        new EventsDeliveredOnceInOrder(),
        new OneUserPerSeat(),
        new OneInstancePerUser(),
        new IndexesMatchModel(),
        new OutboxBounded(),
        new MailboxesHoldUnreceivedMessages(),
        new RestoredEngineEqual(),
        new MonotonicReads(),
        new OnlyDivergedReplicasStop(),
        pairs,
        new NoInputLostWithStandby(),
        new LoansKeepOrder(),
        new SuspendedIsResumedOrGivenUp()));
    private final OperationChecks operations = new OperationChecks();
    private SimulatedCluster cluster;
    private List<SimulatedNode> nodes;
    private LogEntry witnessed;
    private long fullCheckIndex;
    private long hash;

    /** @param engine settings of all replicas. */
    public InvariantChecker(final EngineSettings engine, final SimulationCounters counters)
    {
        this.counters = counters;
        model = new MasterModel(engine);
        invariants.forEach((invariant) -> invariant.onStart(model));
    }

    /** Names of all invariants, with those of the players' and the games' ledgers. */
    public static List<String> names()
    {
        final List<String> names = new ArrayList<>();
        new InvariantChecker(EngineSettings.DEFAULT, new SimulationCounters()).invariants.forEach(
            (invariant) -> names.add(invariant.getClass().getSimpleName()));
        names.addAll(List.of(
            "SessionContinuity", "AnsweredOnce", "InputsOnce", "OutputsOnce", "Convergence"));
        names.addAll(OperationChecks.NAMES);
        return names;
    }

    /** Adds an invariant before the simulation starts. */
    public void add(final Invariant invariant)
    {
        invariant.onStart(model);
        invariants.add(invariant);
    }

    public void observe(final SimulatedCluster watchedCluster, final List<SimulatedNode> watchedNodes)
    {
        cluster = watchedCluster;
        nodes = watchedNodes;
    }

    @Override
    public void onApplied(final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome)
    {
        if (witnessed == null)
        {
            witnessed = entry.at(0);
        }
        for (final Invariant invariant : invariants)
        {
            counters.check();
            invariant.onApplied(replica, entry);
        }
        if (entry.index() > witnessed.index() && entry.isConfirmed(replica.memberId()))
        {
            witness(replica, entry, outcome);
        }
        if (entry == witnessed && entry.index() >= fullCheckIndex)
        {
            fullCheckIndex = entry.index() + STILL_ENTRIES;
            checkFully(replica, entry);
        }
    }

    private void witness(final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome)
    {
        if (!entry.isDescendantOf(witnessed))
        {
            throw new InvariantViolation(AcknowledgedEntriesSurvive.class.getSimpleName(),
                "two replicas have applied " + entry + ", which does not follow " + witnessed +
                    " that two had applied");
        }
        final List<LogEntry> due = new ArrayList<>();
        for (LogEntry next = entry; next != witnessed; next = next.previous())
        {
            due.add(next);
        }
        for (int i = due.size() - 1; i >= 0; i--)
        {
            final LogEntry next = due.get(i);
            final ApplyResult expected = model.apply(next);
            witnessed = next;
            for (int overrun = 0; overrun < model.overflows(); overrun++)
            {
                counters.count(SimulatedFault.OUTBOX_FULL);
            }
            hash = (hash ^ next.position()) * 0x9E37_79B9_7F4A_7C15L ^ next.digest(replica.memberId());
            operations.check(replica, next, model, nodes);
            for (final Invariant invariant : invariants)
            {
                counters.check();
                invariant.onWitnessed(replica, next, next == entry ? outcome : expected, expected);
            }
        }
    }

    private void checkFully(final SimulatedReplica replica, final LogEntry entry)
    {
        for (final Invariant invariant : invariants)
        {
            counters.check();
            invariant.onFullCheck(replica, entry);
        }
    }

    @Override
    public void onLeader(final int memberId, final LogEntry head)
    {
        invariants.forEach((invariant) -> invariant.onLeader(memberId, head, witnessed));
    }

    @Override
    public void onSending(final int memberId, final DirectBuffer batch, final int length)
    {
        for (final Invariant invariant : invariants)
        {
            counters.check();
            invariant.onSending(memberId, batch, witnessed);
        }
    }

    @Override
    public void onDivergence(final SimulatedReplica replica, final String reason)
    {
        invariants.forEach((invariant) -> invariant.onDivergence(replica, reason));
    }

    @Override
    public void onRestored(final SimulatedReplica replica, final SimulatedSnapshot snapshot)
    {
        invariants.forEach((invariant) -> invariant.onRestored(replica, snapshot));
    }

    @Override
    public void onDelivered(final int nodeId, final long incarnation, final DirectBuffer buffer, final int offset)
    {
        for (final Invariant invariant : invariants)
        {
            counters.check();
            invariant.onDelivered(nodeId, incarnation, buffer, offset);
        }
    }

    @Override
    public void onPlayPacket(final int nodeId, final DirectBuffer buffer, final int offset)
    {
        invariants.forEach((invariant) -> invariant.onPlayPacket(nodeId, buffer, offset));
    }

    @Override
    public void onPacketReceived(final int fromId, final int toId, final DirectBuffer packet, final long sentNs)
    {
        invariants.forEach((invariant) -> invariant.onPacketReceived(fromId, toId, packet, sentNs));
    }

    @Override
    public void onLentRead(final SeatRoute route, final DirectBuffer buffer, final int offset)
    {
        invariants.forEach((invariant) -> invariant.onLentRead(route, buffer, offset));
    }

    @Override
    public void onLentWrite(final SeatRoute route, final long seatEventSeq, final DirectBuffer frame, final long nowNs)
    {
        invariants.forEach((invariant) -> invariant.onLentWrite(route, seatEventSeq, frame, nowNs));
    }

    @Override
    public boolean hasStandby(final int nodeId, final long instanceId)
    {
        return pairs.isInPair(nodeId, instanceId);
    }

    @Override
    public void onQueryResult(final long userId, final long queryPosition, final DirectBuffer result)
    {
        invariants.forEach((invariant) -> invariant.onQueryResult(userId, queryPosition, result, witnessed));
    }

    /** The model, which has the master's state after {@link #witnessed}. */
    public MasterModel model()
    {
        return model;
    }

    /** The last entry that two replicas have applied with the same result, or null. */
    public LogEntry witnessed()
    {
        return witnessed;
    }

    /** Describes the state of all members and nodes, for the analysis of a failure. */
    public String state()
    {
        final StringBuilder text = new StringBuilder(256);
        text.append("two replicas have applied ").append(witnessed).append('\n');
        cluster.members().forEach((member) -> text.append(member).append('\n'));
        for (final SimulatedNode node : nodes)
        {
            text.append(node).append("; the master: ").append(model.node(node.nodeId())).append('\n');
        }
        return text.toString();
    }

    /** Compares all replicas with the model, at the end of the simulation. */
    public void finish()
    {
        cluster.members().forEach((member) -> checkFully(member.replica(), witnessed));
    }

    /** A hash over all witnessed entries and their digests. */
    public long hash()
    {
        return hash;
    }
}
