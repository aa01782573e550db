package io.muster.console;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.local.BackgroundCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Stops the cluster that {@code up} started. */
@Command(
    name = "down",
    header = "Stop the cluster that `up` started, or a server.",
    description = {
        "The world nodes stop after the nodes that save through them, and the masters stop last." +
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
        final long stopped = options.notice()
            .during(() -> "waiting for the nodes to stop", () -> BackgroundCluster.stop(options.requireData()));
        spec.commandLine().getOut().println(stopped + " nodes stopped.");
        return 0;
    }
}
