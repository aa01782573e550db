package io.muster.console.operate.leave;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.DurationConverter;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.settings.Settings;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.master.MasterPages;
import io.muster.operations.operate.GameForecast;
import io.muster.operations.operate.OperationRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Prepares the stop of this machine's node, as a hook of its supervisor. */
@Command(
    name = "leave",
    header = "Prepare a node for the stop of its process, as a hook of systemd or Kubernetes.",
    description = {
        "${bundle:kinds.drains} A master that leads makes another one the leader, and waits until the others can do" +
            " without it.",
        "",
        "The command does not stop the process. It ends after the time of --grace in any case, so that the supervisor" +
            " can continue."
    },
    exitCodeList = {
        "0:the process can stop without harm",
        "2:the settings file names no node",
        "3:no master replies",
        "4:refused, or the others cannot do without the master",
        "6:players or instances are left after the time of --grace"
    },
    footer = {
        "  ./muster leave --self --config /etc/muster/session-1.conf --grace 2m"
    })
public final class LeaveCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Option(names = "--self", required = true, description =
        "the node of --config on this machine, or both of a front node")
    private boolean isSelf;

    @Mixin
    private ClusterOption options;

    @Option(names = "--grace", paramLabel = "TIME", defaultValue = "1m", converter = DurationConverter.class,
        description = "time limit (default: ${DEFAULT-VALUE})")
    private long graceNs;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "its process stops",
        description = "recorded with the operation, at most 160 bytes")
    private String reason;

    @Override
    public Integer call()
    {
        if (graceNs < TimeUnit.SECONDS.toNanos(1) || graceNs > OperationRequest.TIMEOUT_MAX.toNanos())
        {
            throw new ParameterException(spec.commandLine(), "--grace is from 1s to 168h");
        }
        if (options.data().isPresent())
        {
            throw options.isGiven() ? options.unfit("the settings file of its own node; use --config") :
                new ParameterException(spec.commandLine(), "Missing required option: '--config=FILE'");
        }
        final Path config = options.settingsFile();
        final Settings settings = Settings.of(config, Map.of());
        final String memberId = settings.text("master.memberId", "", "the member id of a master");
        final int nodeId = settings.count("node.id", 0, 0, Integer.MAX_VALUE, "the id of a node other than a master");
        if (memberId.isEmpty() && nodeId == 0)
        {
            throw new CodedException(
                ErrorCode.SETTING_MISSING, config + " has neither master.memberId nor node.id, so it names no node");
        }
        final PrintWriter out = spec.commandLine().getOut();
        final LocalCluster cluster = MasterPages.of(config).cluster();
        final LeavingNode node = new LeavingNode(cluster, Duration.ofNanos(graceNs), reason, (line) ->
        {
            out.println(line);
            out.flush();
        });
        if (memberId.isEmpty())
        {
            final int gameId = settings.count("front.gameId", 0, 0, Integer.MAX_VALUE, "the id of its game node");
            if (gameId != 0)
            {
                drain(node, gameId, statusOf(cluster, settings, "front.gameStatusPort"), cluster);
            }
            drain(node, nodeId, statusOf(cluster, settings, "node.statusPort"), cluster);
        }
        else
        {
            options.notice().whileRunning(node::obstacle, () -> node.handOver(Integer.parseInt(memberId)));
        }
        return 0;
    }

    private void drain(
        final LeavingNode node, final int nodeId, final Optional<JsonNode> status, final LocalCluster cluster)
    {
        final PrintWriter out = spec.commandLine().getOut();
        final boolean savesGames = status.filter((it) -> it.path("stop_saves_all").asBoolean()).isPresent();
        if (status.filter((it) -> it.path(NodeStatus.INSTANCES).asLong() == 0).isEmpty())
        {
            GameForecast.print(() -> GameForecast.ofLeaving(cluster, nodeId, status), out::println);
            out.flush();
        }
        options.notice().whileRunning(node::obstacle, () -> node.drain(nodeId, savesGames));
    }

    private static Optional<JsonNode> statusOf(final LocalCluster cluster, final Settings settings, final String port)
    {
        final int statusPort = settings.count(port, 0, 0, 65_535, "the port of a status page");
        return statusPort == 0 ? Optional.empty() : cluster.statusAt(statusHostOf(settings), statusPort);
    }

    /** A page that listens on every address is reached on loopback. */
    private static String statusHostOf(final Settings settings)
    {
        final String host = settings.text("node.statusHost", "127.0.0.1", "the address of the node's status page");
        return host.matches("0\\.0\\.0\\.0|\\[?::]?|") ? "localhost" : Endpoint.withoutBrackets(host);
    }
}
