package io.muster.console.local;

import io.muster.codecs.OperationKind;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.node.disk.StopReport;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.GameForecast;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.util.List;

/** Stops the cluster that {@code up} started. */
@Command(
    name = "down",
    header = "Stop the cluster that `up` started, or a server.",
    description = {
        "Games with a snapshot are saved, and resume at the next start. The command names the games that end." +
            " Only processes that `up`, `serve` or `dev` started are stopped." +
            " The data remain, and the next `up` continues with them."
    },
    footer = {
        "  ./muster down",
        "  ./muster down && rm -r data logs       also delete all data"
    })
public final class DownCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Override
    public Integer call()
    {
        final long beginMs = System.currentTimeMillis() / 1_000 * 1_000;
        final LocalCluster cluster = BackgroundCluster.find(options.requireData());
        final List<LocalNode> gameNodes = cluster.nodes(ProcessKind.GAME);
        if (gameNodes.stream().flatMap((node) -> cluster.status(node).stream())
            .anyMatch((it) -> it.number(NodeStatus.INSTANCES) > 0 && !it.text("stop_saves_all").equals("true")))
        {
            GameForecast.print(() -> GameForecast.of(cluster, Cluster.change("down", "all", "")),
                spec.commandLine().getOut()::println);
            spec.commandLine().getOut().flush();
        }
        new OperationClient(cluster).note(OperationKind.STOP, "down", OperationRequest.operator());
        final long stopped = options.notice()
            .during(() -> "waiting for the nodes to stop", () -> BackgroundCluster.stop(options.requireData()));
        for (final LocalNode node : gameNodes)
        {
            new StopReport(options.requireData().resolve("spool").resolve(node.name())).readSince(beginMs)
                .forEach((sentence) -> spec.commandLine().getOut().println(node + ": " + sentence));
        }
        spec.commandLine().getOut().println(stopped + " nodes stopped.");
        return 0;
    }
}
