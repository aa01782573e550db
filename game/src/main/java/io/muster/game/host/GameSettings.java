package io.muster.game.host;

import io.muster.game.AttributeSchema;
import io.muster.game.instance.InstanceLimits;
import io.muster.game.output.OutputLimits;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import org.agrona.SystemUtil;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The settings of a game node: read once, validated together, immutable. */
public final class GameSettings
{
    /** Minimum time between two replies to a player that sends inputs out of order. */
    private static final long REPLY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    public final String types;
    public final String jars;
    public final boolean runsSamples;
    public final String zone;
    public final String nodeRegion;
    /** The region for matches, which a node may have without a {@link #nodeRegion}. */
    public final String region;
    public final int workers;
    public final int instancesMax;
    public final int controlRingBytes;
    public final int packetRingBytes;
    public final int eventRingBytes;
    public final int loaders;
    public final long stepMaxNs;
    public final long stuckMaxNs;
    /** Directory for thread dumps of stuck workers. */
    public final Path dumpDir;
    public final long spoolBytesMax;
    public final boolean savesGames;
    public final Set<String> durableTypes;
    public final InstanceLimits limits;

    private final String spoolDir;

    public GameSettings(final Settings settings)
    {
        this(settings, true);
    }

    /** @param isOnLoopback true if no other machine can reach the node. */
    GameSettings(final Settings settings, final boolean isOnLoopback)
    {
        types = settings.commaSeparated(
            "game.types", "", "comma-separated names of the game types to run; empty: all on the class path");
        jars = settings.jars(
            "game.jars", "comma-separated jars with more game types; a rebuilt jar is reloaded");
        runsSamples = settings.flag("game.samples", isOnLoopback || !types.isBlank(),
            "run the sample games, which pay coins to anybody, until the cluster has a game of its own. By default " +
            "only a node on loopback does, or one whose game.types names them, and a server does not");
        workers = settings.count("game.workers", 2, 1, 64, "threads that run instances");
        instancesMax = settings.count(
            "game.instancesMax", 10_000, 1, 1_000_000, "running instances; more are rejected");
        final int inputsMax = settings.count(
            "game.inputsMax", 64, 1, 1024, "inputs of a player between two ticks; more are rejected");
        final int outputBytesMax = (int)settings.bytes("game.outputsMax", "128k", "16k", "1m",
            "unacknowledged outputs of a player; a player with more loses its seat");
        final int detachedOutputBytesMax = (int)settings.bytes("game.detachedOutputsMax", "32k", "8k", "1m",
            "as game.outputsMax, for a disconnected player");
        final long bufferBytesMax = settings.bytes("game.bufferMax", "0", "0", "1024g",
            "memory for outputs and inputs of all players; when it is short, new instances are rejected and " +
            "disconnected players lose their seats first; 0: a quarter of the heap");
        final long resendNs = settings.durationNs(
            "game.resend", "1s", "50ms", "60s", "unacknowledged outputs are sent again after this time");
        final long lingerNs = settings.durationNs(
            "game.linger", "20s", "0ms", "600s", "time that an ended game waits for its last acknowledgements");
        final boolean hasStandbys = settings.flag(
            "game.standbys", true, "instances get a standby on another node if their game asks for it");
        final long standbyTimeoutNs = settings.durationNs("game.standbyTimeout", "600ms", "300ms", "60s",
            "silence after which a standby takes over; a primary gives up its standby after two thirds of it");
        zone = settings.text("game.zone", "",
            "name of the nodes that may fail together; a standby is placed in another zone if possible");
        settings.require(zone.isEmpty() || AttributeSchema.isWord(zone), "game.zone has 1 to 12 of a-z 0-9 - _ .");
        nodeRegion = NodeSettings.regionOf(settings);
        final String ofMatches = settings.text("game.region", "",
            "region for matches and standbys alone, as in the latencies of tickets; empty: node.region");
        region = ofMatches.isEmpty() ? nodeRegion : ofMatches;
        settings.require(nodeRegion.isEmpty() || region.equals(nodeRegion), "game.region must be that of node.region");
        settings.require(region.getBytes(StandardCharsets.UTF_8).length <= 32, "game.region has at most 32 bytes");
        controlRingBytes = (int)settings.bytes("game.controlRing", "1m", "64k", "64m",
            "each worker's ring buffers to and from the master; a power of two");
        packetRingBytes = (int)settings.bytes("game.packetRing", "4m", "64k", "256m",
            "each worker's ring buffers to and from players; a power of two");

        eventRingBytes = (int)settings.bytes("game.eventRing", "8m", "64k", "256m",
            "events of games that wait for a world node; further events are dropped; a power of two");
        loaders = settings.count("game.loaders", 4, 1, 64, "threads that load games");
        stepMaxNs = settings.durationNs("game.stepMax", "2s", "200ms", "24h",
            "processor time after which a step ends its instance");
        stuckMaxNs = settings.durationNs(
            "game.stuckMax", "30s", "3s", "24h", "the instances of a stuck worker are ended after this time");
        dumpDir = Path.of(settings.text(
            "game.dumpDir", SystemUtil.tmpDirName(), "directory for thread dumps of stuck workers"));
        spoolDir = settings.text("game.spoolDir", "",
            "directory of this node for saved games and waiting writes; empty: data/spool-ID with the node's id");
        savesGames = settings.flag("game.savedGames", true,
            "games with a snapshot outlive a planned restart of the node, and durable games also a crash");
        durableTypes = Set.copyOf(List.of(settings.commaSeparated("game.durable", "",
            "comma-separated game types that are durable although their code does not ask for it").split(" *, *")));
        spoolBytesMax = settings.bytes("game.spoolMax", "256m", "64k", "16g",
            "writes that wait for the store; at this size games that use the store are paused");

        settings.require(Integer.bitCount(controlRingBytes) == 1, "game.controlRing is a power of two");
        settings.require(Integer.bitCount(packetRingBytes) == 1, "game.packetRing is a power of two");
        settings.require(Integer.bitCount(eventRingBytes) == 1, "game.eventRing is a power of two");
        final OutputLimits outputs = new OutputLimits(outputBytesMax, Math.min(outputBytesMax, detachedOutputBytesMax),
            bufferBytesMax == 0 ? Runtime.getRuntime().maxMemory() / 4 : bufferBytesMax);
        limits = new InstanceLimits(instancesMax, inputsMax, outputs, resendNs, lingerNs, REPLY_INTERVAL_NS,
            hasStandbys, standbyTimeoutNs);
    }

    /** Returns the directory of the spool. The default is not a temporary one, since it must survive a reboot. */
    public Path spoolDir(final int nodeId)
    {
        return Path.of(spoolDir.isEmpty() ? "data/spool-" + nodeId : spoolDir);
    }
}
