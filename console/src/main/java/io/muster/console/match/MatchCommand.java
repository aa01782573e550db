package io.muster.console.match;

import io.muster.console.command.MusterCommand;
import io.muster.console.rules.ImportRulesCommand;
import io.muster.console.rules.RerunCommand;
import io.muster.console.rules.TryRulesCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The commands that show and explain matchmaking. */
@Command(
    name = "match",
    header = "Watch and explain matchmaking, and try rules.",
    description = {
        "The commands try, import and rerun need no cluster. See docs/games/matchmaking.md."
    },
    subcommands = {
        MatchStatusCommand.class, ListTicketsCommand.class, MatchRangesCommand.class, ExplainMatchCommand.class,
        SplitRangeCommand.class, ReplaceMatchNodeCommand.class, TryRulesCommand.class, ImportRulesCommand.class,
        RerunCommand.class
    },
    footer = {
        "  ./muster match status",
        "  ./muster match try rules.json tickets.json"
    })
public final class MatchCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        spec.commandLine().usage(spec.commandLine().getErr());
        return CommandLine.ExitCode.USAGE;
    }
}
