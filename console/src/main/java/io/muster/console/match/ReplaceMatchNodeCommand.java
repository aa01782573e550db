package io.muster.console.match;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.BegunOperation;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Replaces a match node by another. */
@Command(
    name = "replace",
    header = "Give the ranges of a match node to another.",
    description = {
        "Tickets move within three seconds and keep their age. Afterwards the node is drained: it takes no" +
            " ranges until it restarts."
    },
    footer = {
        "  ./muster match replace match-1 --by match-2"
    })
public final class ReplaceMatchNodeCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(paramLabel = "NODE", description = "such as match-1")
    private String name;

    @Option(names = "--by", paramLabel = "NODE", required = true, description = "the node that takes its ranges")
    private String successor;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "recorded with the operation")
    private String reason;

    @Override
    public Integer call()
    {
        final BegunOperation begun =
            options.cluster().begin(Cluster.change("replace-ranges", name, reason).put("by", successor));
        final ProgressLine line = new ProgressLine(spec.commandLine().getOut());
        line.begin("moving the tickets of " + name + " to " + successor);
        begun.finish(line);
        spec.commandLine().getOut().println(successor + " has the ranges and tickets of " + name +
            ", which can be stopped. To use it again: ./muster drain " + name + " --cancel");
        return 0;
    }
}
