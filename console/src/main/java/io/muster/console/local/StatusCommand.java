package io.muster.console.local;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.monitor.ClusterHealth;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.cluster.ClusterOverview;
import io.muster.console.cluster.HealthLines;
import io.muster.console.command.MusterCommand;
import io.muster.node.machine.Endpoint;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.host.ClusterFile.ProcessEntry;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.report.FillingTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import static io.muster.node.text.PlainJson.JSON;

/** Shows the state of a cluster, as its nodes' status pages report it. */
@Command(
    name = "status",
    header = "Show the leader and the state of all nodes.",
    description = {
        "One line per node: its role, its term and position in the log, and its numbers of nodes, users and" +
            " instances. The lines below show the addresses for players, regions, the disk, backups, the" +
            " certificate, alerts and restarts. With --server it shows the same as `top --once`."
    },
    footer = {
        "  ./muster status",
        "  ./muster status --json        all values of the nodes' status pages"
    })
public final class StatusCommand implements MusterCommand
{
    private static final String ROW = "%-11s %-8s %-9s %6s %12s %8s %8s %10s%n";

    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Override
    public Integer call()
    {
        if (options.isRemote())
        {
            final ClusterOverview overview = new ClusterOverview(options);
            spec.commandLine().getOut().println((isJson ? overview.json() : overview.text()).stripTrailing());
            return 0;
        }
        final LocalCluster cluster = options.direct().processes();
        cluster.requireStatusAccess();
        if (isJson)
        {
            printJson(cluster);
        }
        else
        {
            printTable(cluster);
        }
        return 0;
    }

    private void printTable(final LocalCluster cluster)
    {
        final PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT, ROW, "node", "pid", "role", "term", "position", "nodes", "users", "instances");
        for (final LocalNode node : cluster.nodes())
        {
            final Optional<NodeStatus> status = cluster.status(node);
            final String pid = node.process().map((process) -> String.valueOf(process.pid())).orElse("-");
            if (status.isEmpty())
            {
                out.printf(Locale.ROOT, ROW, node, pid, node.isAlive() ? "silent" : "gone", "-", "-", "-", "-", "-");
                continue;
            }
            final NodeStatus reported = status.get();
            out.printf(Locale.ROOT,
                ROW, node, pid, reported.role(),
                reported.textOrDash(NodeStatus.TERM), reported.textOrDash(NodeStatus.POSITION),
                reported.textOrDash(NodeStatus.NODES), reported.textOrDash(NodeStatus.USERS),
                reported.textOrDash(NodeStatus.INSTANCES));
        }
        // A hosts file has neither the ports for players nor the restarts.
        final Optional<ClusterFile> file = options.data().map(BackgroundCluster::file);
        file.map(ClusterFile::server)
            .ifPresent((server) -> out.println("Players reach this server at " + server.url() + "."));
        final Optional<ClusterFile> ofUp = file.filter((known) -> known.server() == null);
        for (final LocalNode node : ofUp.isPresent() ? cluster.nodes(ProcessKind.SESSION) : List.<LocalNode>of())
        {
            out.println("Players reach " + node + " at TCP " + Endpoint.of(node.spec().host(), node.spec().tcpPort()) +
                " and WebSocket " + Endpoint.of(node.spec().host(), node.spec().webSocketPort()) + ".");
        }
        cluster.leader().flatMap(cluster::status).ifPresent((leader) ->
            FillingTable.ofStatus(leader.values()).forEach((table) -> out.println(table.warning())));
        HealthLines.of(ClusterHealth.read(cluster)).forEach(out::println);
        ofUp.ifPresent((known) -> printRestarts(out, known));
        out.println(cluster.leader().map((leader) -> leader + " leads.").orElse("No master leads."));
    }

    private static void printRestarts(final PrintWriter out, final ClusterFile file)
    {
        for (final ProcessEntry node : file.nodes())
        {
            if (node.restarts() > 0)
            {
                out.printf(Locale.ROOT, "Restarts of %s: %d, the last at %s%s%n", node.name(), node.restarts(),
                    TIME.format(Instant.ofEpochMilli(node.restartedMs())),
                    node.lastError() == null ? "." : " after " + node.lastError());
            }
        }
        out.println(BackgroundCluster.supervisor(file).isPresent() ?
            "Nodes that stop are restarted." : "Nodes that stop are not restarted.");
    }

    private void printJson(final LocalCluster cluster)
    {
        final Optional<ClusterFile> file = options.data().map(BackgroundCluster::file);
        final ObjectNode root = JSON.createObjectNode();
        root.put("leader", cluster.leader().map(LocalNode::name).orElse(null));
        file.ifPresent((known) -> root.put("restartsNodes", BackgroundCluster.supervisor(known).isPresent()));
        final ArrayNode nodes = root.putArray("nodes");
        for (final LocalNode node : cluster.nodes())
        {
            final Optional<NodeStatus> status = cluster.status(node);
            final boolean isHere = file.stream().flatMap((known) -> known.nodes().stream())
                .anyMatch((process) -> process.name().equals(node.name()));
            final ObjectNode entry = nodes.addObject().put("name", node.name())
                .put("alive", isHere ? node.isAlive() : status.isPresent());
            file.filter((known) -> isHere)
                .ifPresent((known) -> entry.put("restarts", known.node(node.spec().processName()).restarts()));
            node.process().ifPresent((process) -> entry.put("pid", process.pid()));
            status.ifPresent((reported) -> entry.set("status", reported.values()));
        }
        root.setAll(ClusterHealth.read(cluster));
        spec.commandLine().getOut().println(root.toPrettyString());
    }
}
