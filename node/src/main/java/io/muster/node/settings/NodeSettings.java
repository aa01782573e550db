package io.muster.node.settings;

import io.muster.node.key.PageKey;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.Preflight;
import org.agrona.SystemUtil;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** The settings that every process has: its identity, host, ports and media driver. */
public final class NodeSettings
{
    /** The name of the setting for {@link #clusterKeyFile}. */
    public static final String CLUSTER_KEY_FILE = "node.clusterKeyFile";
    /** The highest value of {@link #idleMaxNs}. */
    public static final long IDLE_NS_MAX = 50_000_000;
    /** The bytes that encryption adds to a datagram. */
    public static final int SEAL_BYTES = 32;
    /** The rule of {@link #isRegion}, for messages. */
    public static final String REGION_FORM = "1 to 32 of A-Z a-z 0-9 - _ .";

    private static final int MTU_BYTES_MIN = 1216;

    /** All settings of the process. */
    public final Settings all;
    public final String kind;
    public final int nodeId;
    public final String host;
    /** Empty for a node outside of all regions. */
    public final String region;
    public final int eventPort;
    public final int playPort;
    /** The file with the secrets that all processes of the cluster share, or null. */
    public final Path clusterKeyFile;
    private final boolean isAnyPeerAllowed;
    public final StatusSettings status;
    public final int mtuBytes;
    /** The MTU of new streams. It leaves room for encryption, but never falls below what the protocol relies on. */
    public final int streamMtuBytes;
    public final int socketBufferBytes;
    public final int termBytes;
    public final ThreadMode threads;
    public final long idleMaxNs;
    public final long driverTimerNs;
    public final long diskBytesMin;
    public final long driverMemoryBytesMin;
    /** The directory of the media driver's buffers; no other process may use it. */
    public final Path aeronDir;
    private boolean isExposed;

    /** @param kind {@code session}, {@code game} or {@code master}: the first word of the ready line. */
    public NodeSettings(final Settings settings, final String kind)
    {
        all = settings;
        this.kind = kind;
        nodeId = settings.count("node.id", 1, 1, 1_000_000, "permanent and unique id of this node");
        host = Endpoint.withoutBrackets(
            settings.text("node.host", "127.0.0.1", "address of this machine to which other nodes connect"));
        region = regionOf(settings);
        eventPort = settings.count("node.eventPort", 0, 0, 65_535, "UDP port for the master's events; 0: any free one");
        playPort = settings.count("node.playPort", 0, 0, 65_535, "UDP port for play packets; 0: any free one");
        clusterKeyFile = clusterKeyFileOf(settings);
        isAnyPeerAllowed = settings.flag(
            "node.anyPeerAllowed", false, "accept every process that reaches a UDP port, without the cluster's key");
        status = StatusSettings.of(settings, PageKey.of(clusterKeyFile));
        mtuBytes = (int)settings.bytes(
            "node.mtu", "1408", "" + MTU_BYTES_MIN, "65504", "longest UDP packet; 8k if the network allows it");
        streamMtuBytes = Math.max(MTU_BYTES_MIN, mtuBytes - SEAL_BYTES);
        socketBufferBytes = (int)settings.bytes(
            "node.socketBuffer", "2m", "128k", "64m", "buffer of each UDP socket; the kernel may limit it");
        termBytes = (int)settings.bytes(
            "node.term", "1m", "64k", "64m", "term length of each of the three streams between nodes; a power of two");
        threads = settings.choice("node.threads", ThreadMode.forProcessors(Runtime.getRuntime().availableProcessors()),
            "compact: few threads, which sleep without work; spread: one for each agent, which polls");
        idleMaxNs = settings.durationNs("node.idleMax", threads == ThreadMode.COMPACT ? "50ms" : "500us",
            "1us", "50ms", "longest sleep of an idle thread; at 50ms, one without a timer may sleep for longer");
        driverTimerNs = settings.durationNs("node.driverTimer", "20ms", "1ms", "1s", "media driver's timer interval");
        diskBytesMin = settings.bytes("node.diskMin", "256m", "0", "1024g",
            "free disk space required to start; unless it is set, a master with a log needs only master.diskLow");
        driverMemoryBytesMin = settings.bytes(
            "node.driverMemoryMin", "0", "0", "64g", "free space required in /dev/shm; 0: as much as the buffers need");
        aeronDir = Path.of(settings.text("node.aeronDir", defaultAeronDir(), "of the media driver, emptied at start"));

        Preflight.checkReachable("node.host", host);
        requireKey(settings, host);
        settings.require(Integer.bitCount(termBytes) == 1, "node.term must be a power of two");
        settings.require(mtuBytes % 32 == 0, "node.mtu must be a multiple of 32");
        settings.require(mtuBytes <= termBytes / 8, "node.term must be at least eight times node.mtu");
        settings.require(mtuBytes <= socketBufferBytes, "node.socketBuffer must not be less than node.mtu");
    }

    /** Reads {@code node.region}. */
    public static String regionOf(final Settings settings)
    {
        final String region = settings.text("node.region", "",
            "region of this machine, such as eu; games start in the region of their players' session nodes");
        settings.require(region.isEmpty() || isRegion(region), "node.region has " + REGION_FORM);
        return region;
    }

    /** True if a text is a valid name of a region. */
    public static boolean isRegion(final String name)
    {
        return name.matches("[A-Za-z0-9_.-]{1,32}");
    }

    /** Reads the setting for {@link #clusterKeyFile}. */
    public static Path clusterKeyFileOf(final Settings settings)
    {
        final String keyFile = settings.file(CLUSTER_KEY_FILE, "",
            "file with the secret shared by all processes of the cluster, in hexadecimal, mode 0600");
        return keyFile.isEmpty() ? null : Path.of(keyFile);
    }

    /**
     * Returns the beginning of the names that the default directories of this node have. After a restart the node may
     * get another one, since they end with the process id.
     */
    public String abandonedDirPrefix()
    {
        return "muster-" + System.getProperty("user.name") + "-" + kind + "-" + nodeId + "-";
    }

    /** Requires the cluster's key if other machines can reach an address of this process. */
    public void requireKey(final Settings settings, final String address)
    {
        isExposed |= !Preflight.isLoopback(address);
        settings.require(clusterKeyFile != null || isAnyPeerAllowed || !isExposed,
            "other machines can reach " + address + ", so " + CLUSTER_KEY_FILE + " must name the cluster's key; " +
            "create it with openssl rand -hex 32, or accept any process with node.anyPeerAllowed = true");
    }

    /** True if other machines can reach an address of this process. */
    public boolean isExposed()
    {
        return isExposed;
    }

    private String defaultAeronDir()
    {
        final String base = Files.isDirectory(Path.of("/dev/shm")) ? "/dev/shm" : SystemUtil.tmpDirName();
        return base + File.separator + abandonedDirPrefix() +
            (eventPort == 0 ? ProcessHandle.current().pid() : eventPort);
    }
}
