package io.muster.console.settings;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code settings}, whose subcommands list and change settings. */
@Command(
    name = "settings",
    header = "List and change the settings of the cluster.",
    subcommands = {ListSettingsCommand.class, SetSettingCommand.class},
    footer = {
        "  ./muster settings list                     settings of the cluster, and those that files change",
        "  ./muster settings set master.grace 20s     change a setting of the cluster, without a restart"
    })
public final class SettingsCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        throw new ParameterException(spec.commandLine(), "a subcommand is missing: list or set; see --help");
    }
}
