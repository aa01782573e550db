package io.muster.console.match;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.operate.Operation;
import io.muster.operations.progress.ProgressLine;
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
    private ClusterOption options;

    @Parameters(index = "0", paramLabel = "QUEUE", description = "1 to 12 of a-z, 0-9 and -")
    private String name;

    @Option(names = "--at", paramLabel = "KEY", required = true, description = "the lowest key of the new range")
    private double key;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "recorded with the operation")
    private String reason;

    @Override
    public Integer call()
    {
        if (!Double.isFinite(key))
        {
            throw ErrorCode.OPTION_INVALID.exception("--at cannot be '" + key + "'");
        }
        final ProgressLine line = new ProgressLine(spec.commandLine().getErr());
        final Operation split = options.cluster()
            .begin(Cluster.change("change-queue", name, reason).put("splitAt", key)).finish(line);
        spec.commandLine().getOut().println(split.text("phase"));
        return 0;
    }
}
