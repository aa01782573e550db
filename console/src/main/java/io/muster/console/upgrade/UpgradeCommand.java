package io.muster.console.upgrade;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code upgrade}, whose subcommands show and end an upgrade to another version. */
@Command(
    name = "upgrade",
    header = "Show and finalize an upgrade to another version.",
    subcommands = {UpgradeStatusCommand.class, FinalizeCommand.class},
    footer = {
        "  ./muster upgrade status             the version of each process",
        "  ./muster upgrade finalize 0.6       allow what the new version has added"
    })
public final class UpgradeCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        throw new ParameterException(spec.commandLine(), "a subcommand is missing: status or finalize; see --help");
    }
}
