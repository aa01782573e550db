package io.muster.master;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.master.clock.ClockWatch;
import io.muster.master.disk.DiskStallDetector;
import io.muster.master.election.ElectionHooks;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.settings.LaterLevelException;
import io.muster.master.handover.Handover;
import io.muster.master.operator.LogClient;
import io.muster.master.operator.OperatorReplySender;
import io.muster.master.outbound.EventSender;
import io.muster.master.outbound.LeaderTermPublisher;
import io.muster.master.outbound.NodeChannels;
import io.muster.master.outbound.OperatorQueries;
import io.muster.master.outbound.QueryServer;
import io.muster.master.recovery.InvalidatedSnapshots;
import io.muster.master.recovery.RestoredState;
import io.muster.master.settings.SettingsPublisher;
import io.muster.master.snapshot.BackgroundSnapshot;
import io.muster.master.snapshot.SnapshotScheduler;
import io.muster.master.witness.DivergenceException;
import io.muster.master.witness.Witness;
import io.muster.master.witness.WitnessChannel;
import io.muster.node.MonotonicEpochClock;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.NodeSettings;
import io.muster.node.time.RunClock;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SystemEpochClock;

import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The clustered service: applies the log to the engine and sends the engine's output. Everything runs on the service's
 * thread.
 * <p>
 * An unexpected exception ends the process (decision 0001). Aeron would otherwise continue with the next entry, on a
 * state that has only part of the failed one.
 */
final class MasterService implements ClusteredService
{
    /** A thread that expects a tick sleeps this much longer than the interval. */
    private static final long TICK_LATE_MS = 50;

    private final MasterSettings settings;
    private final MasterCounters counters;
    private final OperatorQueries operatorQueries;
    private final ErrorHandler onFailure;
    private final Engine engine;
    private final TickPace pace;
    private final long restoredPosition;
    private final Witness witness;
    private final LinkRefusalSender refusals;
    private final OperatorReplySender operatorReplies;
    private final ElectionHooks elections;
    private final Consumer<String> warnings;
    private final SettingsPublisher settingsPublisher;
    private final boolean isAlone;
    private final ClockWatch clockWatch;
    private final MemoryWatch memoryWatch;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandBatchDecoder batch = new CommandBatchDecoder();

    private Cluster cluster;
    private DiskStallDetector disk;
    private WitnessChannel witnessChannel;
    private NodeChannels channels;
    private LeaderTermPublisher leaderTermPublisher;
    private EventSender sender;
    private QueryServer queries;
    private StatusReport status;
    private SnapshotScheduler snapshotScheduler;
    private BackgroundSnapshot snapshot;
    private Handover handover;
    private long appliedPosition;
    private long appliedDigest;
    private boolean isIdling;
    private long tickLateNs;
    private volatile long nextTickMs;
    private volatile long silenceMaxMs;

    /**
     * @param restored        the restored engine and the log position at which replay begins.
     * @param operatorQueries hands over queries from the status page.
     * @param elections       shared with the consensus module.
     * @param warnings        receives an error code and a sentence for the operator.
     * @param onFailure       ends the process.
     */
    MasterService(
        final MasterSettings settings,
        final MasterCounters counters,
        final RestoredState restored,
        final OperatorQueries operatorQueries,
        final ElectionHooks elections,
        final Consumer<String> warnings,
        final ErrorHandler onFailure)
    {
        this.settings = settings;
        this.counters = counters;
        this.operatorQueries = operatorQueries;
        this.onFailure = onFailure;
        engine = restored.engine();
        pace = new TickPace(engine);
        silenceMaxMs = engine.settings().inForce().silenceMaxMs();
        restoredPosition = restored.position();
        appliedDigest = engine.digest();
        refusals = new LinkRefusalSender(engine.nodes());
        operatorReplies = new OperatorReplySender(engine.operationReply(), engine.deployments());
        witness = new Witness(settings.peerIds(), settings.isWitnessRequired);
        this.elections = elections;
        this.warnings = warnings;
        settingsPublisher = new SettingsPublisher(settings.node.all, settings.engine,
            new LogClient(settings.aeronDir, settings.members, settings.member), settings.memory::require, warnings);
        memoryWatch = new MemoryWatch(settings.memory, settings.engine, warnings);
        isAlone = settings.peerIds().length == 0;
        clockWatch = new ClockWatch(SystemEpochClock.INSTANCE, warnings);
    }

    /** Ignores the snapshot image: the engine was restored before the replica joined the cluster. */
    @Override
    public void onStart(final Cluster startedCluster, final Image ignored)
    {
        cluster = startedCluster;
        try
        {
            if (cluster.logPosition() != restoredPosition)
            {
                throw new IllegalStateException("the log continues at position " + cluster.logPosition() +
                    ", but the engine was restored at position " + restoredPosition);
            }
            memoryWatch.onApplied(engine.settings());
            disk = new DiskStallDetector(cluster.aeron().countersReader(), settings.peerIds(), settings.disk.stallNs());
            witnessChannel = new WitnessChannel(
                cluster.aeron(),
                settings.members,
                settings.member.memberId(),
                settings.outbound.gatherNs(),
                witness,
                disk,
                counters.claimsMalformed);
            channels = new NodeChannels(cluster.aeron(), engine.nodes(), counters.outbound);
            leaderTermPublisher = new LeaderTermPublisher(engine.nodes(), channels);
            sender = new EventSender(engine.nodes(), channels, settings.outbound, counters.outbound);
            queries = new QueryServer(
                cluster.aeron(), settings.outbound, engine, channels, operatorQueries, counters.outbound);
            status = new StatusReport(cluster, engine, witness, counters);
            snapshotScheduler = new SnapshotScheduler(cluster, settings.snapshotIntervalNs);
            snapshot = BackgroundSnapshot.of(cluster, counters.snapshots);
            handover = new Handover(settings.member, elections.nominationDelay(), witness, cluster.aeron());
        }
        catch (final Throwable bug)
        {
            throw failed(bug);
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long leadershipTermId,
        final long logPosition,
        final long timestamp,
        final long termBaseLogPosition,
        final int leaderMemberId,
        final int logSessionId,
        final TimeUnit timeUnit,
        final int appVersion)
    {
        status.onTerm(leadershipTermId, leaderMemberId);
        witnessChannel.onLeader(leaderMemberId);
        clockWatch.onTerm();
        disk.onTerm(leadershipTermId, logSessionId);
        leaderTermPublisher.onTerm(leadershipTermId);
        handover.onTerm(leadershipTermId, cluster.logPosition());
        if (engine.onLeader(timestamp, cluster.logPosition(), leaderMemberId))
        {
            applied();
        }
        pace.onActivity();
        scheduleTick(timestamp, LogClock.TICK_MS);
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header ignored)
    {
        try
        {
            final ApplyResult outcome = engine.apply(timestamp, cluster.logPosition(), buffer, offset, length);
            applied();
            memoryWatch.onApplied(engine.settings());
            // A command ends a rest. After a step back of the calendar, the next tick would be late by that step.
            if (pace.endsRest() || nextTickMs - timestamp > 2 * TickPace.RESTING_MS && RunClock.INSTANCE.skipsPauses())
            {
                scheduleTick(timestamp, LogClock.TICK_MS);
            }
            if (operatorReplies.reply(session, outcome, buffer, offset, length))
            {
                pace.onActivity();
                return;
            }
            switch (outcome)
            {
                case APPLIED -> counters.batchesApplied.increment();
                case GAP -> counters.batchesOutOfOrder.increment();
                case DUPLICATE -> onDuplicate(buffer, offset);
                default -> onRefused(session, outcome, buffer, offset, length);
            }
        }
        catch (final Throwable bug)
        {
            throw failed(bug);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp)
    {
        if (correlationId != Engine.TICK_TIMER_ID)
        {
            return;
        }
        try
        {
            final long intervalMs = pace.tick(timestamp, cluster.logPosition());
            applied();
            status.onTick(timestamp, appliedPosition);
            silenceMaxMs = engine.settings().inForce().silenceMaxMs();
            // The log of a lone server follows the wall clock.
            if (!RunClock.INSTANCE.skipsPauses())
            {
                // The own ticks can be old because the service is behind the log, which says nothing about the clocks.
                final boolean isOwnTick = isAlone || cluster.role() == Cluster.Role.LEADER;
                clockWatch.onTick(isOwnTick ? MonotonicEpochClock.INSTANCE.time() : timestamp);
            }
            final long ageMs = SystemEpochClock.INSTANCE.time() - timestamp;
            if (ageMs <= SettingsPublisher.RECENT_MS)
            {
                checkOldLog();
            }
            settingsPublisher.onTick(ageMs, engine.settings());
            memoryWatch.onTick(ageMs, engine.settings());
            // Published at every tick, besides once a cycle, so that replicas are compared at equal positions.
            witnessChannel.publish(appliedPosition, appliedDigest);
            scheduleTick(timestamp, intervalMs);
        }
        catch (final Throwable bug)
        {
            throw failed(bug);
        }
    }

    /** Only begins the snapshot, because commands wait during this call. */
    @Override
    public void onTakeSnapshot(final ExclusivePublication publication)
    {
        try
        {
            snapshot.begin(engine::beginSnapshot, publication, cluster.aeron().countersReader());
        }
        catch (final Throwable bug)
        {
            throw failed(bug);
        }
    }

    /** Returns how long the service's thread may sleep without a message. */
    long timerNs()
    {
        final long nowNs = RunClock.INSTANCE.nanoTime();
        final long idleNs = Math.max(settings.node.idleMaxNs, waitsOnlyForTick() ? tickLateNs - nowNs : 0);
        return sender == null ? idleNs :
            Math.min(idleNs, Math.min(sender.timerNs(), witnessChannel.timerNs(appliedPosition, nowNs)));
    }

    /** Without commands, the ticks wake the thread often enough for its other timers. */
    private boolean waitsOnlyForTick()
    {
        return pace.isQuiet() && settings.node.idleMaxNs == NodeSettings.IDLE_NS_MAX &&
            !snapshot.isActive() && !handover.isActive();
    }

    /** Returns the time of the next tick in the log's clock. Any thread may call this. */
    long nextTickMs()
    {
        return nextTickMs;
    }

    /** Returns the value of {@code master.silenceMax} at the last tick. Any thread may call this. */
    long silenceMaxMs()
    {
        return silenceMaxMs;
    }

    /** Polls the witness channel first: its messages determine how many events may be sent in the same cycle. */
    @Override
    public int doBackgroundWork(final long nowNs)
    {
        if (isIdling || witnessChannel == null)
        {
            return 0;
        }
        try
        {
            if (elections.watch().isStuck(appliedPosition, nowNs))
            {
                throw ErrorCode.JOIN_STUCK.exception("this replica has waited for a leader's log for a minute");
            }
            final boolean isLeader = cluster.role() == Cluster.Role.LEADER;
            channels.poll(nowNs);
            final int work = witnessChannel.publish(appliedPosition, appliedDigest, nowNs) +
                witnessChannel.poll(nowNs) +
                pollDisk(isLeader, nowNs) +
                leaderTermPublisher.publish(isLeader) +
                sender.send(isLeader, witness.witnessed(), nowNs) +
                queries.poll(appliedPosition, witness.witnessed(), nowNs) +
                (snapshot.isActive() ? snapshot.poll() : pollSchedule(isLeader, nowNs)) +
                handover.poll(isLeader, !snapshot.isActive(), engine.leaderChange(), nowNs) +
                settingsPublisher.poll(isLeader && checkOldLog(), engine.settings(), nowNs) +
                clockWatch.poll(isLeader, nowNs);
            status.poll(appliedPosition, nowNs);
            return work;
        }
        catch (final Throwable bug)
        {
            throw failed(bug);
        }
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp)
    {
        // Nodes are identified by their registration, not by their cluster session.
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason)
    {
        // The node's lease continues, and the node reconnects with a new session.
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole)
    {
        status.onRole(newRole);
    }

    @Override
    public void onTerminate(final Cluster terminatedCluster)
    {
        CloseHelper.quietCloseAll(snapshot, queries, channels, witnessChannel, handover);
    }

    /**
     * True unless the log is below the floor and old masters could still continue it. A leader has applied its whole
     * log, and so has a follower that applies a recent tick.
     */
    private boolean checkOldLog()
    {
        final int level = engine.settings().level().inForce();
        final boolean isOld =
            level < FeatureLevel.FLOOR && (engine.settings().changes() > 0 || engine.schema1().isActive());
        return !isOld || witnessChannel.releases().checkConversion(level);
    }

    /** A scheduled snapshot waits while the leader changes. */
    private int pollSchedule(final boolean isLeader, final long nowNs)
    {
        handover.giveWayIf(elections.damagedLog(), isLeader && settings.members.all().size() > 1, warnings, nowNs);

        return handover.isActive() ? 0 : snapshotScheduler.poll(isLeader, nowNs);
    }

    private int pollDisk(final boolean isLeader, final long nowNs)
    {
        if (!disk.poll(isLeader, nowNs))
        {
            return 0;
        }
        counters.recorded.setRelease(disk.position());
        witnessChannel.publishRecorded(disk.leadershipTermId(), disk.position());
        return isLeader ? 0 : 1;
    }

    private void applied()
    {
        appliedPosition = cluster.logPosition();
        appliedDigest = engine.digest();
        witness.applied(appliedPosition, appliedDigest);
    }

    private void onDuplicate(final DirectBuffer buffer, final int offset)
    {
        counters.batchesDuplicate.increment();
        sender.onDuplicate(batch.wrapAndApplyHeader(buffer, offset, header).nodeId());
    }

    private void onRefused(
        final ClientSession session,
        final ApplyResult outcome,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        counters.batchesRefused.increment();
        if (session != null)
        {
            refusals.refuse(session, buffer, offset, length, outcome.code());
        }
    }

    private void scheduleTick(final long timestamp, final long intervalMs)
    {
        nextTickMs = timestamp + intervalMs;
        tickLateNs = RunClock.INSTANCE.nanoTime() + TimeUnit.MILLISECONDS.toNanos(intervalMs + TICK_LATE_MS);
        while (!cluster.scheduleTimer(Engine.TICK_TIMER_ID, nextTickMs))
        {
            idle();
        }
    }

    /** Waits for Aeron, which calls doBackgroundWork meanwhile. That must not read a partly changed engine. */
    private void idle()
    {
        isIdling = true;
        cluster.idleStrategy().idle();
        isIdling = false;
    }

    private AgentTerminationException failed(final Throwable reason)
    {
        if (reason instanceof final AgentTerminationException termination)
        {
            return termination;
        }
        if (reason instanceof final DivergenceException divergence)
        {
            invalidateSnapshots(divergence);
        }
        onFailure.onError(reason instanceof LaterLevelException ?
            ErrorCode.LEVEL_TOO_HIGH.exception(reason.getMessage(), reason) : reason);
        return new AgentTerminationException(reason);
    }

    /** A disk that cannot store the position must not prevent the process from stopping. */
    private void invalidateSnapshots(final DivergenceException divergence)
    {
        try
        {
            new InvalidatedSnapshots(settings.dir).invalidateAfter(divergence.agreedPosition());
        }
        catch (final UncheckedIOException ex)
        {
            divergence.addSuppressed(ex);
        }
    }
}
