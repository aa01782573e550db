package io.muster.operations.local;

import com.fasterxml.jackson.databind.node.TextNode;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.ErasureFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.ThreadMode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes the configuration files of the nodes, the secrets of the cluster and of players' keys, and the token of status
 * pages.
 */
final class NodeConfigWriter
{
    private static final List<String> SAMPLE_QUEUES = List.of("connect-four", "arena");
    /**
     * Limit of players of a session node, as far as the limit of open files permits, but at least the node's default.
     * All of them may be simulated, and so connect from one address.
     */
    private static final String PLAYERS_MAX =
        String.valueOf(Math.max(10_000, Math.min(50_000, OpenFileLimit.ofThisProcess().connectionsMax())));

    /** The settings that are written here and may be changed. */
    static final Set<String> DEFAULTS = Set.of("node.mtu", "node.threads", "session.playerHost",
        "session.drainSettle", "session.connectionsMax", "session.addressConnectionsMax", "match.queueDir",
        "events.file.dir", "store.url", "accounts.url");

    private static final int SECRET_BYTES = 32;

    private final ClusterPlan plan;

    NodeConfigWriter(final ClusterPlan plan)
    {
        this.plan = plan;
    }

    /**
     * Writes all files. An existing secret or token is retained, so that it remains valid after a restart.
     *
     * @throws CodedException FILE_UNWRITABLE.
     */
    void write()
    {
        try
        {
            Files.createDirectories(plan.logs());
            writeShared(plan.isEncrypting());
            writeSecret(plan.hostTokenFile());
            for (final NodeSpec spec : plan.nodes())
            {
                DurableFiles.write(spec.config(), text(spec));
            }
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot write " + ex.getMessage());
        }
    }

    /** Writes the files that the nodes share, unless they exist. */
    void writeShared(final boolean isEncrypted) throws IOException
    {
        DurableFiles.createDirectories(plan.keyFile().getParent());
        writeSecret(plan.keyFile());
        writeSecret(plan.clusterKeyFile(), isEncrypted ? "encryption = require\n" : "");
        writeSecret(plan.statusTokenFile());
        writeSampleQueues();
    }

    static void writeSecret(final Path file) throws IOException
    {
        writeSecret(file, "");
    }

    /** Writes a new secret and further lines, unless the file exists. */
    static void writeSecret(final Path file, final String further) throws IOException
    {
        if (!Files.exists(file))
        {
            final byte[] secret = new byte[SECRET_BYTES];
            new SecureRandom().nextBytes(secret);
            DurableFiles.writeSecret(file, HexFormat.of().formatHex(secret) + "\n" + further);
        }
    }

    private void writeSampleQueues() throws IOException
    {
        if (Files.exists(plan.queueFolder()) || plan.nodes(ProcessKind.MATCH).isEmpty())
        {
            return;
        }
        DurableFiles.createDirectories(plan.queueFolder());
        for (final String game : SAMPLE_QUEUES)
        {
            try (InputStream sample = NodeConfigWriter.class.getResourceAsStream(game + ".json"))
            {
                DurableFiles.write(plan.queueFolder().resolve(game + ".json"), sample::transferTo);
            }
        }
    }

    /** True if the setting gives a node its id, its addresses or its files, which other processes rely on. */
    boolean isFixed(final String setting)
    {
        return !DEFAULTS.contains(setting) &&
            plan.nodes().stream().anyMatch((spec) -> lines(spec).containsKey(setting));
    }

    private String text(final NodeSpec spec)
    {
        final Function<ProcessKind, Map<String, String>> ofKind =
            (kind) -> allLines(plan.nodes(kind).get(spec.number() - 1));
        final Map<String, String> lines = !spec.isOfFront() ? allLines(spec) :
            FrontProcess.settings(ofKind.apply(ProcessKind.SESSION), ofKind.apply(ProcessKind.GAME));
        return "# " + spec.processName() + ". To describe the settings: ./muster node " + spec.program() +
            " --config " + spec.config().getFileName() + " --print-settings\n" +
            lines.entrySet().stream()
                .map((line) -> line.getKey() + " = " + line.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private Map<String, String> allLines(final NodeSpec spec)
    {
        final Map<String, String> lines = lines(spec);
        if (!plan.settings(spec.kind()).containsKey("accounts.url"))
        {
            // That is then the default, and a roll back to release 0.5 would fail on the line.
            lines.remove("accounts.erasureDir");
        }
        lines.putAll(plan.settings(spec.kind()));
        return lines;
    }

    /** Returns the settings that follow from the plan, with their values in HOCON. */
    Map<String, String> lines(final NodeSpec spec)
    {
        final Map<String, String> lines = new LinkedHashMap<>();
        lines.put("node.host", quoted(spec.host()));
        lines.put("node.statusHost", quoted(spec.host()));
        lines.put("node.statusTokenFile", quoted(plan.statusTokenFile().toString()));
        lines.put(NodeSettings.CLUSTER_KEY_FILE, quoted(plan.clusterKeyFile().toString()));
        lines.put("node.statusPort", String.valueOf(spec.statusPort()));
        lines.put("node.aeronDir", quoted(spec.aeron().toString()));
        // Loopback accepts 64 KiB at once. Packets of 8 KiB save system calls and still fit small term buffers.
        lines.put("node.mtu", "8k");
        lines.put("node.threads", threads());
        lines.put("master.members", quoted(members()));
        lines.putAll(switch (spec.kind())
        {
            case MASTER -> masterLines(spec);
            case SESSION -> sessionLines(spec);
            case GAME -> gameLines(spec);
            case MATCH -> matchLines(spec);
            case WORLD -> worldLines(spec);
        });
        return lines;
    }

    /** Each process sees all processors of the machine, but has to share them with the others. */
    private String threads()
    {
        return ThreadMode.forProcessors(Runtime.getRuntime().availableProcessors() / plan.nodes().size()).word();
    }

    private Map<String, String> masterLines(final NodeSpec spec)
    {
        return Map.of(
            "master.memberId", String.valueOf(spec.number()),
            "master.dir", quoted(plan.data().resolve(spec.name()).toString()));
    }

    private Map<String, String> sessionLines(final NodeSpec spec)
    {
        final Map<String, String> lines = nodeLines(spec);
        lines.put("session.tcpPort", String.valueOf(spec.tcpPort()));
        lines.put("session.webSocketPort", String.valueOf(spec.webSocketPort()));
        lines.put("session.playerHost", quoted(spec.host()));
        lines.put("session.keyFile", quoted(plan.keyFile().toString()));
        // No load balancer has to notice a drain.
        lines.put("session.drainSettle", "500ms");
        lines.put("session.connectionsMax", PLAYERS_MAX);
        lines.put("session.addressConnectionsMax", PLAYERS_MAX);
        return lines;
    }

    private Map<String, String> gameLines(final NodeSpec spec)
    {
        final Map<String, String> lines = nodeLines(spec);
        lines.put("game.spoolDir", quoted(plan.data().resolve("spool").resolve(spec.name()).toString()));
        return lines;
    }

    private Map<String, String> matchLines(final NodeSpec spec)
    {
        final Map<String, String> lines = nodeLines(spec);
        lines.put("match.queueDir", quoted(plan.queueFolder().toString()));
        lines.put("match.ratingFile", quoted(plan.data().resolve("ratings").resolve(spec.name() + ".txt").toString()));
        return lines;
    }

    /** A world node has no capture, since its packets contain passwords and tokens. */
    private Map<String, String> worldLines(final NodeSpec spec)
    {
        final Map<String, String> lines = nodeLines(spec);
        lines.remove("capture.dir");
        lines.put("readApi.host", quoted(spec.host()));
        lines.put("readApi.port", String.valueOf(spec.readApiPort()));
        lines.put("store.url", quoted("sqlite:" + plan.storeFolder().resolve("store.db")));
        lines.put("accounts.url", quoted("sqlite:" + plan.storeFolder().resolve("accounts.db")));
        lines.put("accounts.erasureDir", quoted(ErasureFiles.in(plan.data()).dir().toString()));
        if (plan.isCapturing())
        {
            lines.put("events.file.dir", quoted(plan.data().resolve("events").toString()));
        }
        return lines;
    }

    private Map<String, String> nodeLines(final NodeSpec spec)
    {
        final Map<String, String> lines = new LinkedHashMap<>();
        lines.put("node.id", String.valueOf(spec.nodeId()));
        lines.put("node.eventPort", String.valueOf(spec.eventPort()));
        lines.put("node.playPort", String.valueOf(spec.playPort()));
        if (!plan.regionOf(spec).isEmpty())
        {
            lines.put("node.region", quoted(plan.regionOf(spec)));
        }
        if (plan.isCapturing())
        {
            lines.put("capture.dir", quoted(plan.data().resolve(spec.name()).toString()));
        }
        return lines;
    }

    private String members()
    {
        return plan.nodes(ProcessKind.MASTER).stream()
            .map((spec) -> spec.number() + "=" + Endpoint.of(spec.host(), spec.firstPort()))
            .collect(Collectors.joining(","));
    }

    /** Returns a quoted HOCON string, which has the syntax of JSON. */
    static String quoted(final String text)
    {
        return TextNode.valueOf(text).toString();
    }
}
