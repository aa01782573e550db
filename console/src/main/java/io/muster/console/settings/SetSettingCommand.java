package io.muster.console.settings;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.Confirmation;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.operate.Operation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Changes a setting of the cluster. */
@Command(
    name = "set",
    header = "Change a setting of the cluster.",
    description = {
        "All masters use the new value from the same entry of the log on, and no process restarts. The change is" +
            " recorded: see `muster find operations`. For a setting of one process, the command names the file to" +
            " edit.",
        "",
        "On a terminal the command asks before it sets a limit below the number in use. Elsewhere it only warns."
    },
    exitCodeList = {
        "0:the new value is in force",
        "2:there is no such setting of the cluster, or the value is invalid",
        "4:refused, nothing was changed",
        "5:the result is not known yet"
    },
    footer = {
        "  ./muster settings set master.grace 20s",
        "  ./muster settings set master.usersMax 200000 --reason \"release day\""
    })
public final class SetSettingCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(index = "0", paramLabel = "NAME", description = "such as master.grace")
    private String name;

    @Parameters(index = "1", paramLabel = "VALUE", description = "as in a settings file, such as 20s")
    private String value;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "",
        description = "recorded with the operation, at most 160 bytes")
    private String reason;

    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    private boolean isConfirmed;

    @Option(names = "--json", description = "print the operation as JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final Cluster cluster = options.cluster();
        if (!LoweredLimit.warning(name, value, () -> cluster.call(ClusterCall.SUMMARY, Cluster.arguments()))
            .map(this::confirm).orElse(true))
        {
            spec.commandLine().getOut().println(isJson ? "{}" : "Nothing was changed.");
            return 0;
        }
        final Operation change = cluster.run(Cluster.change("change-setting", name, reason).put("value", value));
        final String before = options.isRemote() ? "" : "; it was " + change.text("phase").split(" -> ")[0];
        spec.commandLine().getOut()
            .println(isJson ? change.row().toPrettyString() : name + " is now " + value + before + ".");
        return 0;
    }

    /** The change is made if nobody can be asked, as in a script. */
    private boolean confirm(final String warning)
    {
        options.notice().print(warning);
        return isConfirmed || !Confirmation.isPossible() || Confirmation.ask("Set " + name + " to " + value + "?");
    }
}
