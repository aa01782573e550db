package io.muster.master;

import io.aeron.CncFileDescriptor;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusterMarkFile;
import io.muster.master.disk.ThreadFailureHandler;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.operator.LogClient;
import io.muster.master.operator.OperationRequests;
import io.muster.master.operator.OperatorCommands;
import io.muster.master.operator.SnapshotRequests;
import io.muster.master.outbound.OperatorQueries;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recovery.PurgeAgent;
import io.muster.master.recovery.PurgeCounters;
import io.muster.master.recovery.RestoredState;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.master.settings.SettingRequests;
import io.muster.master.version.VersionFolder;
import io.muster.master.version.VersionKeeper;
import io.muster.master.version.VersionRoom;
import io.muster.node.BuildVersion;
import io.muster.node.NodeResources;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.disk.OpenFileWatch;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.machine.Preflight;
import io.muster.node.metrics.NodeMetrics;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.process.Node;
import io.muster.node.process.NodeProcess;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.status.StatusPage;
import io.muster.node.thread.AeronLauncher;
import io.muster.node.version.VersionTransfer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** The process of one master replica. */
public final class MasterNode implements Node
{
    private static final List<ReplicaPort> UDP_PORTS = List.of(
        ReplicaPort.INGRESS, ReplicaPort.CONSENSUS, ReplicaPort.LOG, ReplicaPort.CATCH_UP, ReplicaPort.ARCHIVE,
            ReplicaPort.QUERIES, ReplicaPort.WITNESS);

    /** After this time without a reply an operator is referred to another replica. */
    private static final long QUERY_TIMEOUT_MS = 2_000;

    /** A snapshot is taken every few minutes, so the purge may notice it late. */
    private static final long PURGE_INTERVAL_MS = 1_000;
    /** Room for snapshots and for the log above the limit at which the master stops. */
    private static final long DISK_MARGIN_BYTES = 192L << 20;

    private final MasterSettings settings;
    private final VersionRoom versionRoom;
    private final VersionFolder versionFolder;
    private final NodeAlerts alerts;
    private final Counters counters = new Counters();
    private final NodeResources resources = new NodeResources();
    private MasterProbes probes;
    private boolean isAlone = true;
    private boolean copiesOldData = true;

    public MasterNode(final Settings settings)
    {
        this(settings, new NodeAlerts());
    }

    /** @param alerts appear on the status page. A server reports those of its own tasks here. */
    public MasterNode(final Settings settings, final NodeAlerts alerts)
    {
        this.alerts = alerts;
        this.settings = new MasterSettings(settings);
        versionRoom = new VersionRoom(
            this.settings.dir, this.settings.disk.lowBytes(), this.settings.node.diskBytesMin, diskBytesMin());
        versionFolder = new VersionFolder(this.settings.dir, versionRoom);
    }

    public static void main(final String[] args)
    {
        NodeProcess.run(args, MasterNode::new);
    }

    /** Returns the free disk space with which this master runs, starts and takes versions. */
    public long diskBytesMin()
    {
        return Math.max(settings.node.diskBytesMin, settings.disk.lowBytes() + DISK_MARGIN_BYTES);
    }

    /** Leaves the copy of old data to a server, which has copied the data of all its nodes. */
    public void skipCopyOfOldData()
    {
        copiesOldData = false;
    }

    public VersionRoom versionRoom()
    {
        return versionRoom;
    }

    /** A master that has run must be able to start again with the space with which it would have continued. */
    private long startBytesMin()
    {
        final boolean hasLog = new File(settings.clusterDir(), RecordingLog.RECORDING_LOG_FILE_NAME).length() > 0;
        return hasLog && !settings.node.all.isGiven("node.diskMin") ?
            Math.min(settings.node.diskBytesMin, settings.disk.lowBytes()) : settings.node.diskBytesMin;
    }

    /** A master sends to two ports of each node: that of the cluster session, and that of events and results. */
    @Override
    public OpenFileLimit.SocketDemand socketDemand()
    {
        return new OpenFileLimit.SocketDemand(2 * settings.sessionsMax, "nodes (twice master.sessionsMax)");
    }

    /**
     * Returns the handler for the threads of this node, for a process that has other nodes too. Call it before the
     * start, which otherwise sets this handler for all threads.
     */
    public Thread.UncaughtExceptionHandler takeThreadFailureHandler(final ErrorHandler onFailure)
    {
        isAlone = false;
        return new ThreadFailureHandler(settings.dir, onFailure);
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        if (isAlone)
        {
            Thread.setDefaultUncaughtExceptionHandler(new ThreadFailureHandler(settings.dir, onFailure));
        }
        Preflight.checkContainer(settings.memory.bytesMax(settings.engine, FeatureLevel.FIRST));
        Preflight.checkWritable(settings.dir);
        Preflight.checkDiskSpace(settings.dir, startBytesMin());
        resources.add(DirectoryLock.acquire(settings.dir));
        resources.add(OpenFileWatch.start(List.of(DirectoryLock.fileOf(settings.dir)), onFailure));
        new MarkFiles(SystemEpochClock.INSTANCE).releaseAll(settings);
        UDP_PORTS.forEach((port) -> Preflight.checkUdpPort(settings.member.host(), settings.member.port(port)));

        final MasterCounters masterCounters = new MasterCounters(counters);
        final ErrorRecorder errors = new ErrorRecorder(AeronLauncher.fatalErrorFilter(onFailure),
            masterCounters.errors);
        resources.add(() -> errors.printTo(System.err));
        final OperatorQueries operatorQueries = new OperatorQueries(QUERY_TIMEOUT_MS);
        final PeerAuthentication authentication = resources.add(
            new PeerAuthentication(settings.node, counters, MasterNode::warn));
        final Replica replica = resources.add(new Replica(settings, authentication, errors, onFailure));
        final ReplicaStartup startup = new ReplicaStartup(settings, replica, masterCounters.snapshotsRefused,
            MasterNode::warn);
        masterCounters.hasLog.setRelease(startup.hadLog() ? 1 : 0);
        final PurgeAgent purge = purgeOf(replica, masterCounters.snapshots.unfinished);
        probes = new MasterProbes(settings, masterCounters, replica);
        alerts.watchDisk(settings.dir, Math.max(settings.node.diskBytesMin, 2 * settings.disk.lowBytes()));
        alerts.describeDisk(settings.dir);
        addCommands(resources.add(new StatusPage(settings.status, counters, replica::isInService)), masterCounters)
            .settings(() -> EngineSettingsParser.describe(settings.node.all, masterCounters.settings.get()))
            .command("/snapshot", new SnapshotRequests(settings.aeronDir, masterCounters.snapshots.unfinished)::begin)
            .text("role", () -> masterCounters.isLeader.get() == 1 ? "leader" : "follower")
            .text("tables_filling", masterCounters.tables::filling)
            .text("build", () -> BuildVersion.NAME)
            .text("region", () -> settings.node.region)
            .text("digestHex", () -> Long.toHexString(masterCounters.digest.get()))
            .problem(replica.repeatedErrors()::problem)
            .queries(operatorQueries::execute).probes(probes).replicaCounters(MasterCounters.FOR_PEERS)
            .node(new NodeMetrics("master", settings.member.memberId(), settings.aeronDir, replica::threadWatch))
            .metrics(replica::writeTo).alerts(alerts).start();
        final RestoredState restored = startup.recover();
        if (copiesOldData)
        {
            startup.copyIfOld(restored);
        }
        final MasterService service = new MasterService(settings, masterCounters, probes.onRecovered(restored),
            operatorQueries, replica.elections(), MasterNode::warn, (failure) ->
            {
                if (!replica.isPartOfStop(failure))
                {
                    onFailure.onError(failure);
                }
            });
        operatorQueries.onQuery(replica::wake);
        replica.acceptNodesIf(() -> masterCounters.featureLevel.get() >= FeatureLevel.FLOOR);
        replica.join(service, service::timerNs, service::nextTickMs, operatorQueries::hasNext, service::silenceMaxMs);
        watchFiles(onFailure);
        resources.run(purge, new SleepingMillisIdleStrategy(PURGE_INTERVAL_MS),
            replica.repeatedErrors().before(errors));
        keepVersions(() -> replica.isInService() ? masterCounters.versions : null);
        resources.<AutoCloseable>add(replica::leave); // Closed first, since the purge may wait for a failing disk.
        return "master " + settings.member.memberId() + " ingress=" + settings.member.endpoint(ReplicaPort.INGRESS) +
            " status=" + Endpoint.of(settings.status.host(), settings.status.port());
    }

    private void keepVersions(final Supplier<long[]> listed)
    {
        final VersionTransfer peers = new VersionTransfer(settings.members.all().stream()
            .filter((member) -> !member.equals(settings.member)).toList(), settings.status.tokenFile(),
            settings.status.key());
        resources.add(new VersionKeeper(versionFolder, peers, listed, SystemEpochClock.INSTANCE)).start();
    }

    /** Called after the recovery, which may replace these files. */
    private void watchFiles(final ErrorHandler onFailure)
    {
        final Path cluster = settings.clusterDir().toPath();
        resources.add(OpenFileWatch.start(List.of(
            settings.archiveDir().toPath().resolve(RecordingLayout.CATALOG),
            cluster.resolve(ClusterMarkFile.markFilenameForService(0)),
            cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME),
            cluster.resolve(NodeStateFile.FILENAME),
            settings.aeronDir.resolve(CncFileDescriptor.CNC_FILE)), onFailure));
    }

    private StatusPage addCommands(final StatusPage page, final MasterCounters masterCounters)
    {
        final LogClient log = new LogClient(settings.aeronDir, settings.members, settings.member);
        final OperationRequests operations = new OperationRequests(log);
        final SettingRequests changes = new SettingRequests(log, masterCounters.settings::get,
            (limits, level) -> settings.memory.require(limits, level, masterCounters.tables.surplusBytes(limits)),
            settings.memory::needsMore);
        final OperatorCommands commands = new OperatorCommands(log);
        return versionFolder.addTo(page).command("/settings/change", changes::change)
            .command("/settings/check", changes::check)
            .command("/settings/feature-level", changes::raiseFeatureLevel)
            .command("/settings/memory", changes::checkMemory)
            .command("/revoke-keys", commands::revokeKeys)
            .command("/areas", OperatorCommands.BODY_BYTES_MAX, commands::defineArea)
            .command("/versions", OperatorCommands.BODY_BYTES_MAX, commands::changeVersion)
            .command("/operations", operations::begin)
            .command("/operations/update", operations::update)
            .command("/operations/cancel", operations::cancel);
    }

    private PurgeAgent purgeOf(final Replica replica, final AtomicCounter snapshotUnfinished)
    {
        return new PurgeAgent(settings.clusterDir(), settings.archiveDir(), settings.disk.snapshotsKept(),
            settings.checksum(), replica::connectArchive, () -> snapshotUnfinished.get() == 1,
            new PurgeCounters(counters));
    }

    @Override
    public void close()
    {
        if (probes != null)
        {
            probes.onStop();
        }
        resources.close();
    }

    private static void warn(final String sentence)
    {
        System.err.println("muster: " + sentence);
    }
}
