package io.muster.console.local;

import io.muster.console.command.DataFolderOption;
import io.muster.console.command.GameJarsOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.CodedException;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Starts a cluster that keeps running when this process exits. */
@Command(
    name = "up",
    header = "Start a cluster in the background.",
    description = {
        "These nodes run on this machine until `muster down`: ${bundle:kinds.counts}." +
            " The command fails if a port is in use, memory is short, or a cluster already runs. " +
            "A node that stops is restarted."
    },
    footer = {
        "  ./muster up                         data in ./data, logs in ./logs, ports from 20000",
        "  ./muster up --games my-game/target/my-game.jar       with your own game",
        "  ./muster up --front                 with front nodes",
        "  ./muster up --set game.workers=2 --set master.snapshotInterval=1m",
        "  ./muster up --first-port 30000 --data /tmp/other --logs /tmp/other-logs"
    })
public final class UpCommand implements MusterCommand
{
    private static final int PORT_MIN = 1_024;
    private static final int PORT_MAX = 65_400;

    @Spec
    private CommandSpec spec;

    @Mixin
    private DataFolderOption dataOption;

    @Option(
        names = "--logs",
        paramLabel = "DIRECTORY",
        defaultValue = "logs",
        description = "directory of the log files, one per node (default: ./${DEFAULT-VALUE})")
    private Path logs;

    @Option(
        names = "--first-port",
        paramLabel = "PORT",
        defaultValue = "20000",
        description = "first of 100 ports on 127.0.0.1")
    @OptionRange(min = PORT_MIN, max = PORT_MAX)
    private int firstPort;

    @Mixin
    private GameJarsOption games;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "a setting of every node that has it, until `muster down`; may be repeated")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--front", description = "run each session node in one process with a game node, which costs less")
    private boolean hasFronts;

    @Option(names = "--no-restart", description = "do not restart nodes that stop")
    private boolean isUnsupervised;

    @Override
    public Integer call()
    {
        final long startNs = System.nanoTime();
        final PrintWriter out = spec.commandLine().getOut();
        out.println("Starting " + ClusterPlan.describeAllKinds() + " ...");
        out.flush();
        final LocalCluster cluster =
            BackgroundCluster.start(dataOption.data, logs, firstPort, games.setting(), settings, hasFronts);
        final Map<String, List<String>> admin = LocalAdminApi.command(dataOption.data);
        if (isUnsupervised)
        {
            admin.values().forEach((command) -> LocalAdminApi.start(dataOption.data, command));
        }
        else
        {
            BackgroundCluster.supervise(dataOption.data, admin);
        }
        for (final LocalNode node : cluster.nodes())
        {
            out.printf(Locale.ROOT,
                "  %-10s pid %-8d %s%n", node.name(), node.process().orElseThrow().pid(), ports(node) +
                (node.spec().isOfFront() ? ", in " + node.spec().processName() : ""));
        }
        final long tenths = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) / 100;
        out.printf(Locale.ROOT, "Ready after %d.%d s; %s leads.%n", tenths / 10, tenths % 10, cluster.awaitLeader());
        games.warnOfMissingClasses(out);
        printAdminApi(out);
        cluster.nodes(ProcessKind.WORLD).stream().findFirst()
            .ifPresent((node) -> out.println("Read API for web sites: " + node.spec().readApiUrl()));
        out.println("Next: ./muster status, ./muster bots --players 50, ./muster down");
        return 0;
    }

    /** The nodes serve players without the admin API, so its failure is only a warning. */
    private void printAdminApi(final PrintWriter out)
    {
        out.flush();
        try
        {
            LocalAdminApi.awaitReply(dataOption.data);
            out.println("Web console and admin API: " + LocalAdminApi.url(dataOption.data) + ", with the token in " +
                dataOption.data.resolve("conf").resolve("admin.token"));
        }
        catch (final CodedException ex)
        {
            out.println("Warning: " + ex.error().code() + " " + ex.getMessage());
        }
    }

    private static String ports(final LocalNode node)
    {
        final String status = "http://127.0.0.1:" + node.spec().statusPort() + "/readyz";
        return node.spec().kind() == ProcessKind.SESSION ?
            status + ", players at TCP " + node.spec().tcpPort() + " and WebSocket " + node.spec().webSocketPort() :
            status;
    }
}
