package io.muster.console.operate.leader;

import io.muster.console.command.MusterCommand;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;

/** Makes a named master the leader. */
@Command(
    name = "promote",
    header = "Make a master the leader.",
    description = {
        "No process restarts, and no command is lost. All masters must be up and have the same log. The command" +
            " measures how long commands wait. The operation is recorded in the log: see `muster find operations`."
    },
    exitCodeList = {
        "0:the master leads",
        "2:there is no such master, or no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "5:the result is not known yet",
        "6:another master leads"
    },
    footer = {
        "  ./muster promote master-2",
        "  ./muster promote master-2 --yes --reason \"replace the disk of master-0\""
    })
public final class PromoteCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private LeaderChangeOptions options;

    @Parameters(paramLabel = "MASTER", description = "such as master-2")
    private String name;

    @Option(names = "--if-needed", description = "succeed if the master leads already")
    private boolean isIfNeeded;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        try
        {
            LeaderChange.run(options, out, name);
        }
        catch (final CodedException refusal)
        {
            if (!isIfNeeded || refusal.error() != ErrorCode.ALREADY_LEADER)
            {
                throw refusal;
            }
            out.println(options.isJson ? "{\"to\": \"" + name + "\", \"isChanged\": false}" :
                name + " leads already. Nothing was changed.");
        }
        return 0;
    }
}
