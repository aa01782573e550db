package io.muster.console.match;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Splits a range ahead of its load. */
@Command(
    name = "split",
    header = "Split a range before it is flooded.",
    description = {
        "A node without a range of this queue takes the upper part. Nodes also split and merge ranges by" +
            " themselves."
    },
    footer = {
        "  ./muster match split connect-four --at 1500"
    })
public final class SplitRangeCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private MatchClusterOptions options;

    @Parameters(index = "0", paramLabel = "QUEUE", description = "1 to 12 of a-z, 0-9 and -")
    private String name;

    @Option(names = "--at", paramLabel = "KEY", required = true, description = "the lowest key of the new range")
    private double key;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "recorded with the operation")
    private String reason;

    @Override
    public Integer call()
    {
        final MatchNodes nodes = options.nodes();
        nodes.queue(name);
        spec.commandLine().getOut().println(nodes.record("queue=" + name, reason, () ->
        {
            nodes.split(name, key);
            return name + " has a new range from " + (float)key + ".";
        }));
        return 0;
    }
}
