package io.muster.console.release;

import io.muster.console.cluster.ClusterOption;
import io.muster.operations.cluster.BegunOperation;
import io.muster.operations.operate.Operation;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

import java.io.PrintWriter;

/** The options of all commands that change the current version. */
final class ChangeOptions
{
    @Mixin
    ClusterOption cluster;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "",
        description = "recorded with the operation, at most 160 bytes")
    String reason;

    @Option(names = "--json", description = "print the result as JSON")
    boolean isJson;

    /** Shows the progress of an operation, and prints its result. Returns the exit status. */
    int finish(final BegunOperation begun, final CommandSpec spec)
    {
        final PrintWriter err = spec.commandLine().getErr();
        final Operation ended = begun.warn(err::println).finish(new ProgressLine(err));
        begun.operation().row().optional("warnings").ifPresent((it) -> ended.row().set("warnings", it));
        spec.commandLine().getOut().println(isJson ? ended.row().toPrettyString() :
            "Version " + ended.text("phase") + " (" + ended + ")");
        return 0;
    }
}
