package io.muster.console.match;

import io.muster.codecs.OperationKind;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.ProgressLine;
import io.muster.console.local.LocalNode;
import io.muster.console.operate.DrainOptions;
import io.muster.console.operate.DrainStep;
import io.muster.console.operate.OperationClient;
import io.muster.console.operate.OperationRequest;
import io.muster.console.operate.OperationTarget;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.time.Duration;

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
    private static final Duration DRAIN_MAX = Duration.ofMinutes(2);

    @Spec
    private CommandSpec spec;

    @Mixin
    private MatchClusterOptions options;

    @Parameters(paramLabel = "NODE", description = "such as match-1")
    private String name;

    @Option(names = "--by", paramLabel = "NODE", required = true, description = "the node that takes its ranges")
    private String successor;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "recorded with the operation")
    private String reason;

    @Override
    public Integer call()
    {
        final MatchNodes nodes = options.nodes();
        final LocalNode node = nodes.node(name);
        final LocalNode by = nodes.node(successor);
        final OperationClient client = new OperationClient(nodes.cluster());
        final ProgressLine line = new ProgressLine(spec.commandLine().getOut());
        line.begin("moving the tickets of " + node + " to " + by);
        client.run(OperationRequest.of(OperationKind.REPLACE, OperationTarget.of(node), reason)
            .withTimeout(DRAIN_MAX.multipliedBy(2)), (operation, progress) ->
            {
                nodes.replace(node, by);
                new DrainStep(client, progress).run(OperationTarget.of(node), DrainOptions.beforeStop(DRAIN_MAX),
                    operation.toString(), operation.id());
                return "by " + by;
            });
        line.clear();
        spec.commandLine().getOut().println(by + " has the ranges and tickets of " + node +
            ", which can be stopped. To use it again: ./muster drain " + node + " --cancel");
        return 0;
    }
}
