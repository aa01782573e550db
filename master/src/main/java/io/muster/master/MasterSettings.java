package io.muster.master;

import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.muster.master.disk.DiskSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.outbound.OutboundSettings;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.machine.Endpoint;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.settings.StatusSettings;
import org.agrona.SystemUtil;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** The settings of one replica. They are read and checked once, at startup. */
public final class MasterSettings
{
    public final NodeSettings node;
    final MasterMembers members;
    final Member member;
    final Path dir;
    final Path aeronDir;
    final boolean isWitnessRequired;
    final StatusSettings status;
    final EngineSettings engine;
    final MasterMemory memory = MasterMemory.ofThisProcess();
    final long leaderTimeoutNs;
    final long leaderIntervalNs;
    final long electionTimeoutNs;
    final long electionStatusNs;
    final long canvassTimeoutNs;
    final long sessionTimeoutNs;
    final int sessionsMax;
    final int logTermBytes;
    final int segmentBytes;
    final int fileSyncLevel;
    private final boolean isChecksumOn;
    final DiskSettings disk;
    final long snapshotIntervalNs;
    final OutboundSettings outbound;

    public MasterSettings(final Settings settings)
    {
        node = new NodeSettings(settings, "master");
        members = MasterMembers.of(settings);
        member = memberOf(settings);
        dir = Path.of(settings.text("master.dir", "data/master-" + member.memberId(), "log, snapshots and votes"));
        aeronDir = Path.of(settings.text("node.aeronDir", defaultAeronDir(), "of the media driver, emptied at start"));
        status = statusSettings(settings);
        isWitnessRequired = settings.flag(
            "master.witness", true, "send nothing before a majority has the same result; off is unsafe");
        engine = EngineSettingsParser.parse(settings, EngineSettingsParser.ofNewCluster());

        leaderTimeoutNs = settings.durationNs(
            "master.leaderTimeout", "500ms", "50ms", "60s", "silence of the leader that starts an election");
        leaderIntervalNs = settings.durationNs(
            "master.leaderInterval", "50ms", "5ms", "10s", "interval of the leader's heartbeats");
        electionTimeoutNs = settings.durationNs(
            "master.electionTimeout", "150ms", "20ms", "60s", "of a ballot; waited out if a replica is down");
        electionStatusNs = settings.durationNs(
            "master.electionStatus", "20ms", "1ms", "10s", "interval of status messages during an election");
        canvassTimeoutNs = settings.durationNs(
            "master.canvassTimeout", "2s", "100ms", "600s", "how long a starting replica waits for all others");
        sessionTimeoutNs = settings.durationNs(
            "master.sessionTimeout", "10s", "1s", "600s", "silence after which a node's cluster session is closed");
        sessionsMax = settings.count("master.sessionsMax", 256, 1, 4_096, "cluster sessions; more are refused");

        logTermBytes = (int)settings.bytes(
            "master.logTerm", "8m", "64k", "64m", "log buffer, a power of two; fixed once there is a log");
        segmentBytes = (int)settings.bytes(
            "master.segment", "32m", "64k", "1g", "files of the log and of snapshots, a power of two");
        fileSyncLevel = settings.count(
            "master.fileSyncLevel", 1, 0, 2, "1: sync data before commit; 2: metadata too; 0: never, unsafe");
        isChecksumOn = settings.flag("master.checksum", true, "CRC-32C of the log, checked at every read");
        disk = diskSettings(settings);
        snapshotIntervalNs = settings.durationNs(
            "master.snapshotInterval", "10m", "0s", "24h", "interval of snapshots on all replicas; 0s: never");

        outbound = outboundSettings(settings);
        check(settings);
    }

    /** Returns this replica. */
    public Member member()
    {
        return member;
    }

    private Member memberOf(final Settings settings)
    {
        return members.member(
            settings.count("master.memberId", 0, 0, 9_999, "id of this replica in master.members"));
    }

    private StatusSettings statusSettings(final Settings settings)
    {
        final int port = settings.count(
            "node.statusPort", 0, 0, 65_535, "HTTP status page; 0: the last of the member's eight ports");
        return new StatusSettings(
            Endpoint.withoutBrackets(settings.text(
                "node.statusHost", member.host(), "address of the status page; other masters read it")),
            port == 0 ? member.port(ReplicaPort.STATUS) : port,
            node.status.tokenFile(),
            node.status.key());
    }

    private static DiskSettings diskSettings(final Settings settings)
    {
        return new DiskSettings(
            settings.bytes("master.diskLow", "64m", "1m", "1024g", "free disk space below which the process stops"),
            settings.durationNs(
                "master.diskStall", "1500ms", "200ms", "60s", "a leader steps down if its disk lags by this"),
            settings.count(
                "master.keepSnapshots", 2, 0, 1_000, "snapshots to retain, with the log since; 0: all"));
    }

    private OutboundSettings outboundSettings(final Settings settings)
    {
        return new OutboundSettings(
            settings.durationNs("master.resend", "500ms", "10ms", "60s", "retry interval of unacknowledged events"),
            settings.durationNs("master.gather", "200us", "0us", "10ms", "delay to fill a datagram after another"),
            channel(ReplicaPort.QUERIES),
            settings.count("master.queriesMax", 1_024, 1, 65_536, "pending queries; more are refused"),
            settings.durationNs("master.queryWait", "100ms", "1ms", "10s", "timeout of a pending query"));
    }

    private void check(final Settings settings)
    {
        node.requireKey(settings, member.host());
        settings.require(
            leaderTimeoutNs >= 5 * leaderIntervalNs, "master.leaderTimeout is at least five leaderInterval");
        settings.require(
            canvassTimeoutNs >= 2 * leaderTimeoutNs, "master.canvassTimeout is at least twice master.leaderTimeout");
        settings.require(
            electionTimeoutNs >= 5 * electionStatusNs, "master.electionTimeout is at least five times electionStatus");
        settings.require(Integer.bitCount(logTermBytes) == 1, "master.logTerm is a power of two");
        settings.require(Integer.bitCount(segmentBytes) == 1, "master.segment is a power of two");
        settings.require(segmentBytes >= logTermBytes, "master.segment is not less than master.logTerm");
        settings.require(node.mtuBytes <= logTermBytes / 8, "master.logTerm is at least eight times node.mtu");
        settings.require(
            !isWitnessRequired || members.all().size() >= 2, "master.witness needs a second replica in master.members");
        checkMemory(settings);
    }

    /** Returns the checksum of the archive's recordings, or null if it is off. */
    Checksum checksum()
    {
        return isChecksumOn ? Checksums.crc32c() : null;
    }

    /** The feature level is not known before the log is read, so {@link MemoryWatch} checks higher levels. */
    private void checkMemory(final Settings settings)
    {
        memory.shortage(engine, FeatureLevel.FIRST).ifPresent((sentence) -> settings.require(false, sentence));
    }

    File archiveDir()
    {
        return dir.resolve("archive").toFile();
    }

    File clusterDir()
    {
        return dir.resolve("cluster").toFile();
    }

    /** Returns the address and port of the status page: by default the last of the member's ports. */
    public StatusSettings status()
    {
        return status;
    }

    /** True if the other replicas find the status page where they look for it. */
    boolean isStatusAtMemberPort()
    {
        return status.port() == member.port(ReplicaPort.STATUS) && status.host().equals(member.host());
    }

    /** Returns the channel to subscribe to for one of this replica's ports. */
    String channel(final ReplicaPort port)
    {
        return "aeron:udp?endpoint=" + member.endpoint(port);
    }

    /** Returns the member ids of the other replicas. */
    int[] peerIds()
    {
        return members.all().stream().mapToInt(Member::memberId).filter((id) -> id != member.memberId()).toArray();
    }

    /** Returns the same directory at every start, so that the files of a killed process are found and removed. */
    private String defaultAeronDir()
    {
        final String base = Files.isDirectory(Path.of("/dev/shm")) ? "/dev/shm" : SystemUtil.tmpDirName();
        return base + File.separator + "muster-" + System.getProperty("user.name") + "-master-" + member.memberId() +
            "-" + member.basePort();
    }
}
