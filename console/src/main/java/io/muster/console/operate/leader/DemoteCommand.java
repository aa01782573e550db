package io.muster.console.operate.leader;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Makes any other master the leader. */
@Command(
    name = "demote",
    header = "Make another master the leader.",
    description = {
        "For example before the machine of the leader is serviced. No process restarts, and no command is lost. All" +
            " masters must be up."
    },
    exitCodeList = {
        "0:another master leads",
        "2:there is no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "5:the result is not known yet",
        "6:the same master leads again"
    },
    footer = "  ./muster demote --yes")
public final class DemoteCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private LeaderChangeOptions options;

    @Override
    public Integer call()
    {
        LeaderChange.run(options, spec.commandLine().getOut(), null);
        return 0;
    }
}
