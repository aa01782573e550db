package io.muster.console.replay;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Optional;

/** The command {@code log}, whose subcommands read a log without replaying it. */
@Command(
    name = "log",
    header = "Print the log of a master's replica, or the capture of a node.",
    subcommands = {DumpCommand.class, StatCommand.class},
    footer = {
        "  ./muster log dump data/master-0   messages, one per line",
        "  ./muster log stat data/master-0   terms, leaders, message counts, rates"
    })
public final class LogCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of());
    }

    @Override
    public Integer call()
    {
        throw new ParameterException(spec.commandLine(), "a subcommand is missing: dump or stat; see --help");
    }
}
