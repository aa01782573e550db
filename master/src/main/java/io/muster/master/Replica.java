package io.muster.master;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusModuleVersion;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.cluster.service.ClusterTerminationException;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.muster.master.clock.CalendarClock;
import io.muster.master.conversion.SessionGate;
import io.muster.master.disk.ArchiveThread;
import io.muster.master.disk.DiskErrorHandler;
import io.muster.master.election.ElectionHooks;
import io.muster.master.election.TruncationWatch;
import io.muster.master.metrics.DiskSyncTimer;
import io.muster.node.Await;
import io.muster.node.MonotonicEpochClock;
import io.muster.node.machine.DriverMemory;
import io.muster.node.machine.Endpoint;
import io.muster.node.metrics.DurationHistogram;
import io.muster.node.metrics.MetricsText;
import io.muster.node.metrics.NodeMetrics;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.node.thread.AeronLauncher;
import io.muster.node.thread.NodeThreads;
import io.muster.node.time.RunClock;
import io.muster.node.watch.ThreadWatch;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.agrona.concurrent.errors.DistinctErrorLog;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The Aeron Cluster member of this process: media driver, archive, consensus module and service container. In a compact
 * process the media driver and the consensus module share a thread; the archive keeps its own, because it waits for the
 * disk (decision 0013). It is public for the benchmark, which runs another service in the same environment.
 */
public final class Replica implements AutoCloseable
{
    /**
     * The archive's local and remote control stream, and the one that the consensus module uses, must have the same id.
     * An election with unequal logs sends requests to a remote archive on the local stream id. With different ids it
     * never ends.
     */
    private static final int ARCHIVE_CONTROL_STREAM = AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT;
    private static final int ERROR_LOG_BYTES = 64 * 1024;
    private static final String ARCHIVE_LOCAL_CHANNEL = "aeron:ipc?term-length=64k";
    /**
     * The archive syncs once for each block that it finds, which is at most 1 MiB or half a term. Terms of 1 MiB
     * therefore double the time of a snapshot, and terms beyond 4 MiB gain nothing. Each engine record is one frame.
     */
    private static final String SNAPSHOT_CHANNEL = "aeron:ipc?alias=snapshot|term-length=4m|mtu=65504";

    private static final int SNAPSHOT_TERM_BYTES = 4 << 20;

    /** Streams of a replica without a node: requests to the archive, elections and witnesses. */
    private static final int STREAMS_OF_REPLICA = 4;

    /** Commands of a node, its events, and results of its queries. */
    private static final int STREAMS_PER_NODE = 3;

    /** Each connected node has about 25 counters of 128 bytes. */
    private static final int COUNTER_BYTES_PER_SESSION = 4 << 10;

    /**
     * The archive's thread blocks while it waits for the disk. With the default liveness timeout of ten seconds the
     * driver would then stop the replica, or all replicas if they share a disk. All clients run in the driver's
     * process.
     */
    private static final long CLIENT_SILENCE_MAX_NS = TimeUnit.MINUTES.toNanos(5);

    private static final long BACKUP_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** The launch of the consensus module never ends if the service has failed. */
    private static final long LAUNCH_WAIT_MS = 5_000;

    private final MasterSettings settings;
    private final PeerAuthentication authentication;
    private final ErrorHandler onError;
    private final ErrorHandler onFailure;
    private final ElectionHooks elections = new ElectionHooks();
    private final ArchiveThread archiveThread = new ArchiveThread();
    private final ReplicaWakeUps wakeUps = new ReplicaWakeUps();
    private final RepeatedErrors repeatedErrors = new RepeatedErrors(RunClock.INSTANCE);
    private final DurationHistogram diskSyncs =
        new DurationHistogram("muster_disk_sync_seconds", "time of the writes and syncs of one cycle of the archive");
    private volatile NodeThreads threads;
    private Archive archive;
    private volatile ConsensusModule consensusModule;
    private volatile AutoCloseable runningConsensusModule;
    private ClusteredServiceContainer container;
    private BooleanSupplier acceptsNodes = () -> true;
    private boolean isReference;
    private volatile boolean isLaunching;
    private volatile boolean isClosing;

    /**
     * @param authentication of the streams between this process and others.
     * @param onError        receives errors from which Aeron recovers.
     * @param onFailure      ends the process.
     */
    public Replica(
        final MasterSettings settings,
        final PeerAuthentication authentication,
        final ErrorHandler onError,
        final ErrorHandler onFailure)
    {
        this.settings = settings;
        this.authentication = authentication;
        this.onError = onError;
        this.onFailure = onFailure;
    }

    /**
     * Launches a member for the benchmark's reference, which detects a crash only by silence, as Aeron Cluster does. If
     * the launch fails, {@link #close} closes what was launched.
     */
    public Replica launch(final ClusteredService service)
    {
        isReference = true;
        launchArchive();
        join(service, () -> settings.node.idleMaxNs, () -> 0, () -> false, settings.engine::silenceMaxMs);
        return this;
    }

    /** Lets nodes wait for a condition, which the consensus module's thread checks. Call it before {@link #join}. */
    void acceptNodesIf(final BooleanSupplier condition)
    {
        acceptsNodes = condition;
    }

    /** Launches the media driver and the archive, which is enough to read recordings. */
    void launchArchive()
    {
        settings.members.keepAddressesFresh();
        threads = NodeThreads.launch(settings.node, authentication, driverContext(), onFailure);
        archive = Archive.launch(archiveContext());
    }

    /** Closes the archive and the media driver, so that their files can be moved. */
    void closeArchive()
    {
        CloseHelper.closeAll(archive, threads);
        archive = null;
        threads = null;
    }

    /** Returns the context of a backup that copies the newest snapshot and the log since from another replica. */
    ClusterBackup.Context backupContext(final Member source)
    {
        return new ClusterBackup.Context()
            .aeronDirectoryName(settings.aeronDir.toString())
            .clusterDir(settings.clusterDir())
            .archiveContext(archiveClientContext())
            .clusterArchiveContext(new AeronArchive.Context()
                .controlRequestChannel("aeron:udp?term-length=64k")
                .controlResponseChannel(anyPort() + "|term-length=64k")
                .controlRequestStreamId(ARCHIVE_CONTROL_STREAM))
            .clusterConsensusEndpoints(source.endpoint(ReplicaPort.CONSENSUS))
            .consensusChannel(settings.channel(ReplicaPort.CONSENSUS) + "|term-length=64k")
            // The driver releases a port some time after its last use, and the member's own port is needed at once.
            .catchupEndpoint(Endpoint.of(settings.member.host(), 0))
            .catchupChannel("aeron:udp")
            .sourceType(ClusterBackup.SourceType.ANY)
            .epochClock(MonotonicEpochClock.INSTANCE)
            .initialReplayStart(ClusterBackup.Configuration.ReplayStart.LATEST_SNAPSHOT)
            .clusterBackupCoolDownIntervalNs(BACKUP_RETRY_NS)
            .idleStrategySupplier(() -> threads.idleStrategy(NodeThreads.NO_TIMER, NodeThreads.ANY_WORK))
            .errorHandler(onError);
    }

    /** Returns a client of the archive. Close it before {@link #join}. */
    AeronArchive connectArchive()
    {
        final Aeron client = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(settings.aeronDir.toString())
            .epochClock(MonotonicEpochClock.INSTANCE)
            .nanoClock(RunClock.INSTANCE)
            .errorHandler(onError));
        return AeronArchive.connect(archiveClientContext().aeron(client).ownsAeronClient(true));
    }

    /**
     * Launches the consensus module and the service. From here on this replica is a member of the cluster.
     *
     * @param timerNs      the longest sleep that the service's timers permit.
     * @param tickMs       the time of the service's next timer in the log, or 0 if it is not known.
     * @param hasQuery     true if another thread has a query for the service. That thread calls {@link #wake}.
     * @param silenceMaxMs the value of {@code master.silenceMax} in the log.
     */
    void join(
        final ClusteredService service,
        final LongSupplier timerNs,
        final LongSupplier tickMs,
        final BooleanSupplier hasQuery,
        final LongSupplier silenceMaxMs)
    {
        // Aeron asks for two idle strategies, and a second strategy would take the wake-ups of the first.
        final IdleStrategy idleStrategy = threads.watch().watch(
            threads.idleStrategy(timerNs, () -> wakeUps.takeServiceWork() || hasQuery.getAsBoolean()));
        // The consensus module waits for the service when it starts.
        container =
            ClusteredServiceContainer.launch(containerContext(service).idleStrategySupplier(() -> idleStrategy));
        isLaunching = true;
        threads.execute(() -> launchConsensusModule(tickMs, silenceMaxMs));
    }

    private void launchConsensusModule(final LongSupplier tickMs, final LongSupplier silenceMaxMs)
    {
        try
        {
            final ConsensusModule.Context context = consensusContext();
            final boolean isLoneServer = RunClock.INSTANCE.skipsPauses();
            if (isLoneServer)
            {
                // The default timer wheel would visit each of its ticks within a step of the calendar.
                context.timerServiceSupplier(new PriorityHeapTimerServiceSupplier()).clusterClock(new CalendarClock(
                    MonotonicEpochClock.INSTANCE, SystemEpochClock.INSTANCE, RunClock.INSTANCE::isStarved,
                    silenceMaxMs));
            }
            consensusModule =
                ConsensusModule.launch(threads.driverInvoker() != null || isLoneServer ? withClient(context) : context);
            elections.agent().attach(consensusModule);
            final AutoCloseable module = threads.run(consensusModule.conductorAgentInvoker(), consensusModule);
            final AutoCloseable watch = threads.driverInvoker() == null ? null :
                wakeUps.watch(threads, context, archive.context(), settings.peerIds().length > 0, tickMs);
            runningConsensusModule = () -> CloseHelper.closeAll(watch, module);
        }
        finally
        {
            isLaunching = false;
        }
    }

    /**
     * Gives the consensus module a client with the clocks of this process. In a compact process the module runs on the
     * media driver's thread, and its client runs the driver while it waits for it.
     */
    private ConsensusModule.Context withClient(final ConsensusModule.Context context)
    {
        final Aeron client = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(settings.aeronDir.toString())
            .epochClock(MonotonicEpochClock.INSTANCE)
            .nanoClock(RunClock.INSTANCE)
            .errorHandler(onError)
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
            .useConductorAgentInvoker(true)
            .driverAgentInvoker(threads.driverInvoker())
            .clientName("consensus-module"));
        return context
            .useAgentInvoker(threads.driverInvoker() != null)
            .aeron(client)
            .ownsAeronClient(true)
            .errorCounter(ClusterCounters.allocateVersioned(
                client,
                new ExpandableArrayBuffer(),
                "Cluster Errors",
                AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID,
                context.clusterId(),
                ConsensusModuleVersion.VERSION,
                ConsensusModuleVersion.GIT_SHA));
    }

    /** Wakes the threads that have work. Any thread may call this. */
    void wake()
    {
        final NodeThreads launched = threads;
        if (launched != null)
        {
            launched.wake();
        }
    }

    /** Returns the objects that the consensus module shares with the service. */
    public ElectionHooks elections()
    {
        return elections;
    }

    /** True if this replica is or follows a leader, and does not stop. Any thread may call this. */
    public boolean isInService()
    {
        final ConsensusModule module = consensusModule;
        return module != null && !isClosing && !module.context().electionStateCounter().isClosed() &&
            ElectionState.get(module.context().electionStateCounter()) == ElectionState.CLOSED;
    }

    /** Returns the errors of the archive, the consensus module and the service. Peers cause most of the driver's. */
    RepeatedErrors repeatedErrors()
    {
        return repeatedErrors;
    }

    /** Returns the watch over the threads that run at present. Any thread may call this. */
    ThreadWatch threadWatch()
    {
        final NodeThreads launched = threads;
        return launched == null ? new ThreadWatch() : launched.watch();
    }

    /** Adds the metrics of the disk, and the settings that alerts compare with. Any thread may call this. */
    void writeTo(final MetricsText text)
    {
        diskSyncs.writeTo(text);
        NodeMetrics.writeSpace(text, "data", settings.dir);
        text.metric("muster_disk_low_bytes", "free space that a master needs").add(settings.disk.lowBytes());
        text.metric("muster_master_members", "replicas in master.members").add(settings.members.all().size());
        text.metric("muster_master_snapshot_interval_seconds", "interval of snapshots; 0: never")
            .add(settings.snapshotIntervalNs / 1e9);
    }

    /** The service also ends when {@link #close} closes the consensus module, which is no failure. */
    private void onTermination(final String sentence)
    {
        if (!isClosing)
        {
            onFailure.onError(new IllegalStateException(sentence));
        }
    }

    /** True for the exceptions of the service or the module that waits for, or writes to, the closed other one. */
    boolean isPartOfStop(final Throwable thrown)
    {
        final Throwable cause = thrown instanceof AgentTerminationException ? thrown.getCause() : thrown;
        return isClosing && (thrown instanceof ClusterTerminationException ||
            cause instanceof ClusterException && cause.getMessage().endsWith("publication is not connected"));
    }

    private void onClusterError(final Throwable thrown)
    {
        // Aeron warns at each restart of a single master, which has not counted its own position yet.
        final boolean isOwnQuorum = settings.peerIds().length == 0 && thrown instanceof ClusterEvent &&
            thrown.getMessage().matches(".*quorum position went backwards.* quorumPosition=0");
        if (!isOwnQuorum && !isPartOfStop(thrown))
        {
            repeatedErrors.before(onError).onError(TruncationWatch.escalate(thrown));
        }
    }

    /** Stops the consensus module and the service, so that another replica can lead. The archive keeps running. */
    void leave()
    {
        isClosing = true;
        if (container != null)
        {
            Await.within(LAUNCH_WAIT_MS, () -> !isLaunching);
        }
        final AutoCloseable module = runningConsensusModule;
        final AutoCloseable service = container;
        runningConsensusModule = null;
        container = null;
        // The consensus module first: after an orderly stop of the leader the others need not wait for a timeout.
        CloseHelper.closeAll(module, service);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(this::leave, archive, threads);
    }

    private MediaDriver.Context driverContext()
    {
        final int counterBytes = Math.max(DriverMemory.COUNTER_VALUES_BYTES,
            BitUtil.findNextPositivePowerOfTwo(settings.sessionsMax * COUNTER_BYTES_PER_SESSION));
        final DriverMemory memory = DriverMemory.of(STREAMS_OF_REPLICA, STREAMS_PER_NODE, settings.node.termBytes)
            .plus(2 * DriverMemory.streamBytes(settings.logTermBytes) + DriverMemory.streamBytes(SNAPSHOT_TERM_BYTES));
        return AeronLauncher.driverContext(settings.node, settings.aeronDir, memory, onError)
            .counterValuesBufferLength(counterBytes)
            .clientLivenessTimeoutNs(CLIENT_SILENCE_MAX_NS)
            .publicationUnblockTimeoutNs(2 * CLIENT_SILENCE_MAX_NS)
            .spiesSimulateConnection(true);
    }

    private Archive.Context archiveContext()
    {
        final Checksum checksum = settings.checksum();
        final Archive.Context context = new Archive.Context();
        return context
            .aeronDirectoryName(settings.aeronDir.toString())
            .archiveDir(settings.archiveDir())
            .controlChannel(settings.channel(ReplicaPort.ARCHIVE))
            .controlStreamId(ARCHIVE_CONTROL_STREAM)
            .localControlChannel(ARCHIVE_LOCAL_CHANNEL)
            .localControlStreamId(ARCHIVE_CONTROL_STREAM)
            .replicationChannel(anyPort())
            .recordingEventsEnabled(false)
            .threadingMode(ArchiveThreadingMode.SHARED)
            .threadFactory(archiveThread)
            .idleStrategySupplier(() -> threads.watch().watch(new DiskSyncTimer(
                threads.idleStrategy(NodeThreads.NO_TIMER, wakeUps::takeArchiveWork),
                context::totalWriteTimeCounter, diskSyncs)))
            .fileSyncLevel(settings.fileSyncLevel)
            .catalogFileSyncLevel(settings.fileSyncLevel)
            .recordChecksum(checksum)
            .replayChecksum(checksum)
            .segmentFileLength(settings.segmentBytes)
            .lowStorageSpaceThreshold(settings.disk.lowBytes())
            .controlTermBufferSparse(true)
            .epochClock(MonotonicEpochClock.INSTANCE)
            .nanoClock(RunClock.INSTANCE)
            .errorHandler(new DiskErrorHandler(elections.damagedLog().before(repeatedErrors.before(onError))));
    }

    private AeronArchive.Context archiveClientContext()
    {
        return new AeronArchive.Context()
            .aeronDirectoryName(settings.aeronDir.toString())
            .controlRequestChannel(ARCHIVE_LOCAL_CHANNEL)
            .controlResponseChannel(ARCHIVE_LOCAL_CHANNEL)
            .controlRequestStreamId(ARCHIVE_CONTROL_STREAM)
            .idleStrategy(archiveThread.whileAlive(threads.replyIdleStrategy()))
            .agentInvoker(threads.driverInvoker());
    }

    private ConsensusModule.Context consensusContext()
    {
        return elections.addTo(new ConsensusModule.Context(), isReference ? (endpoint) -> false : hasClosedPort())
            .aeronDirectoryName(settings.aeronDir.toString())
            .clusterDir(settings.clusterDir())
            .clusterMemberId(settings.member.memberId())
            .clusterMembers(settings.members.clusterMembers())
            .archiveContext(archiveClientContext())
            .ingressChannel("aeron:udp")
            .logChannel("aeron:udp?term-length=" + settings.logTermBytes)
            // Without an own address the leader sends its log over IPv4 only.
            .enableControlOnLogControl(Endpoint.isIpv6(settings.member.host()))
            .replicationChannel(anyPort())
            .isIpcIngressAllowed(false)
            .leaderHeartbeatTimeoutNs(settings.leaderTimeoutNs)
            .leaderHeartbeatIntervalNs(settings.leaderIntervalNs)
            .electionTimeoutNs(settings.electionTimeoutNs)
            .electionStatusIntervalNs(settings.electionStatusNs)
            .startupCanvassTimeoutNs(settings.canvassTimeoutNs)
            .sessionTimeoutNs(settings.sessionTimeoutNs)
            .maxConcurrentSessions(settings.sessionsMax)
            .authenticatorSupplier(() -> new SessionGate(acceptsNodes))
            // Votes are rare and must survive a power failure. Aeron never reads its own property for this.
            .fileSyncLevel(Math.max(1, settings.fileSyncLevel))
            .epochClock(MonotonicEpochClock.INSTANCE)
            .clusterClock(MonotonicEpochClock.INSTANCE::time)
            .idleStrategySupplier(threads::replyIdleStrategy)
            // From the mark file, each start of a single master would save the warning about its quorum to a file.
            .errorLog(settings.peerIds().length > 0 ? null : new DistinctErrorLog(
                new UnsafeBuffer(ByteBuffer.allocateDirect(ERROR_LOG_BYTES)), MonotonicEpochClock.INSTANCE))
            .terminationHook(() -> onTermination("the consensus module terminated itself"))
            .errorHandler(new DiskErrorHandler(this::onClusterError));
    }

    /** Tests a member by its consensus endpoint. Its machine sends few refusals, which the digests may use up. */
    private Predicate<String> hasClosedPort()
    {
        final Map<String, String> witnesses = new HashMap<>();
        settings.members.all().forEach(
            (member) -> witnesses.put(member.endpoint(ReplicaPort.CONSENSUS), member.endpoint(ReplicaPort.WITNESS)));
        return (consensus) -> threads.isPortClosed(consensus) || threads.isPortClosed(witnesses.get(consensus));
    }

    private ClusteredServiceContainer.Context containerContext(final ClusteredService service)
    {
        return new ClusteredServiceContainer.Context()
            .aeronDirectoryName(settings.aeronDir.toString())
            .aeron(Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(settings.aeronDir.toString())
                .epochClock(MonotonicEpochClock.INSTANCE)
                .nanoClock(RunClock.INSTANCE)
                .errorHandler(this::onClusterError)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .idleStrategy(threads.clientIdleStrategy())
                .awaitingIdleStrategy(YieldingIdleStrategy.INSTANCE)
                .clientName("clustered-service")))
            .ownsAeronClient(true)
            .clusterDir(settings.clusterDir())
            .archiveContext(archiveClientContext())
            .clusteredService(service)
            .snapshotChannel(SNAPSHOT_CHANNEL)
            .epochClock(MonotonicEpochClock.INSTANCE)
            .nanoClock(RunClock.INSTANCE)
            .terminationHook(() -> onTermination("the service terminated itself"))
            .errorHandler(this::onClusterError);
    }

    private String anyPort()
    {
        return "aeron:udp?endpoint=" + Endpoint.of(settings.member.host(), 0);
    }
}
