package io.muster.console.local;

import com.fasterxml.jackson.databind.node.TextNode;
import io.muster.console.Muster;
import io.muster.console.process.AdminCommand;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.NodeLog;
import io.muster.node.platform.Platform;
import io.muster.node.settings.Settings;
import io.muster.node.status.AccessToken;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.host.ClusterFile.ProcessEntry;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The admin API of the cluster that {@code up} starts. It listens on loopback, and ends with the cluster. */
public final class LocalAdminApi
{
    private static final String COMMAND = "admin";
    private static final long START_MS_MAX = 60_000;
    /** The first start may find the port still taken by the API of the previous cluster. */
    private static final int RESTARTS_MAX = 2;

    private LocalAdminApi()
    {
    }

    /** Returns the URL of the API and the web console. */
    public static String url(final Path data)
    {
        return "http://127.0.0.1:" + port(data);
    }

    private static int port(final Path data)
    {
        return PortBlock.at(BackgroundCluster.file(data).firstPort()).adminPort();
    }

    /** Returns the file with the token of the user who started the cluster. */
    public static Path tokenFile(final Path data)
    {
        return conf(data).resolve("admin.token");
    }

    private static Path conf(final Path data)
    {
        return data.toAbsolutePath().resolve("conf");
    }

    public static AdminClient client(final Path data)
    {
        return new AdminClient(url(data), tokenFile(data), null);
    }

    /** Writes the settings. Returns the command by the name of its process. */
    public static Map<String, List<String>> command(final Path data)
    {
        final List<String> flags = new ArrayList<>(new AdminCommand().ownJvm().orElseThrow());
        flags.add(NodeLog.TIMES_FLAG);
        final List<String> line = Muster.inOwnJvm(flags);
        line.addAll(List.of(COMMAND, "--config", conf(data).resolve("admin.conf").toString(),
            "--while-exists", data.toAbsolutePath().resolve("cluster.json").toString()));
        try
        {
            writeFiles(data);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + ex.getMessage(), ex);
        }
        return Map.of(COMMAND, line);
    }

    /** Starts the process without a supervisor, and does not wait until it is ready. */
    public static void start(final Path data, final List<String> command)
    {
        final Path logs = Path.of(BackgroundCluster.file(data).logs());
        try
        {
            // Only a supervisor writes the hosts file.
            final List<String> line = Stream.concat(command.stream(), Stream.of("--set", "admin.hostsFile=")).toList();
            final ProcessHandle process = new ProcessBuilder(line)
                .redirectInput(Platform.NO_INPUT)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logs.resolve("admin.log").toFile()))
                .start().toHandle();
            ClusterFile.update(data, (file) -> file.withNode(ProcessEntry.of(COMMAND, process)));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot start the admin API: " + ex.getMessage(), ex);
        }
    }

    /**
     * Waits until the API replies to the token.
     *
     * @throws CodedException API_UNREACHABLE after a minute, or earlier if the process keeps ending.
     */
    public static void awaitReply(final Path data)
    {
        final AdminClient api = client(data);
        Await.within(START_MS_MAX, () -> replies(api) || failingProcess(data).isPresent());
        if (!replies(api))
        {
            throw ErrorCode.API_UNREACHABLE.exception("the admin API has not started" +
                failingProcess(data).map(ProcessEntry::lastError).map((error) -> " (" + error + ")").orElse("") +
                "; its log is " + Path.of(BackgroundCluster.file(data).logs(), "admin.log"));
        }
    }

    private static boolean replies(final AdminClient api)
    {
        try
        {
            return api.get("/v1/cluster").has("leader");
        }
        catch (final CodedException ex)
        {
            return false;
        }
    }

    private static Optional<ProcessEntry> failingProcess(final Path data)
    {
        return BackgroundCluster.file(data).nodes().stream()
            .filter((process) -> process.name().equals(COMMAND) && process.restarts() >= RESTARTS_MAX).findFirst();
    }

    private static void writeFiles(final Path data) throws IOException
    {
        final Path token = tokenFile(data);
        if (!Files.exists(token))
        {
            DurableFiles.writeSecret(token, AccessToken.random().value() + "\n");
        }
        final String members = BackgroundCluster.find(data).members();
        DurableFiles.write(conf(data).resolve("admin.conf"),
            "# admin API. To describe the settings: ./muster admin --config admin.conf --print-settings\n" +
            "admin.port = " + port(data) + "\n" +
            "admin.tokenFile = \"" + token + "\"\n" +
            "admin.tokensFile = \"" + conf(data).resolve("admin.tokens") + "\"\n" +
            "admin.hostsFile = \"" + HostsFile.in(data) + "\"\n" +
            "admin.timelineFile = \"" + data.toAbsolutePath().resolve("timeline.json") + "\"\n" +
            "admin.drillsAllowed = true\n" +
            "admin.dataDir = \"" + data.toAbsolutePath() + "\"\n" +
            "admin.gameJars = " + TextNode.valueOf(gameJars(data)) + "\n" +
            "master.members = \"" + members + "\"\n" +
            "node.statusTokenFile = \"" + conf(data).resolve("status.token") + "\"\n");
    }

    /** All game nodes of a local cluster have the same jars. */
    private static String gameJars(final Path data)
    {
        return BackgroundCluster.find(data).nodes(ProcessKind.GAME).stream().findFirst()
            .map((node) -> Settings.of(node.spec().config(), Map.of()).commaSeparated("game.jars", "", "")).orElse("");
    }
}
