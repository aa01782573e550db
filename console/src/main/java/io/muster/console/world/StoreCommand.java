package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The commands that show and repair the store. */
@Command(
    name = "store",
    header = "Watch the store, release parked owners, add shards, and copy to PostgreSQL.",
    description = {
        "The store keeps the documents and balances of accounts. A write waits in the spool of its game node until" +
            " the store has it. See docs/operating/databases.md."
    },
    subcommands = {
        StoreStatusCommand.class, ParkedCommand.class, RetryCommand.class, SkipCommand.class, AddShardCommand.class,
        OwedCommand.class
    },
    exitCodeList = {
        "0:done",
        "1:--audit has found balances that differ from the ledger",
        "2:the owner is not parked, the URL is not valid, or there is no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "5:no world node or database replies",
        "6:the addition of a shard has stopped; the message names the next command"
    },
    footer = {
        "  ./muster store status",
        "  ./muster store parked",
        "  ./muster store add-shard --yes"
    })
public final class StoreCommand implements MusterCommand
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
