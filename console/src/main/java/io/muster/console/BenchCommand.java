package io.muster.console;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of all benchmarks; other modules contribute them as subcommands. */
@Command(
    name = "bench",
    header = "Run a benchmark, such as the master against raw Aeron Cluster.",
    footer = {
        "  ./muster bench master --seconds 10 --json bench.json",
        "  ./muster bench directory --help"
    })
public final class BenchCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        throw new ParameterException(spec.commandLine(),
            "which benchmark? There are: " + String.join(", ", spec.subcommands().keySet()));
    }
}
