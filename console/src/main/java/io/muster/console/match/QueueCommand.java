package io.muster.console.match;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The commands that list and change queues. */
@Command(
    name = "queue",
    header = "List and change the queues of matchmaking.",
    description = {
        "A queue is a rule set and a game. Changes go through the log, and waiting tickets keep their age."
    },
    subcommands = {
        ListQueuesCommand.class, PutQueueCommand.class, DiffQueueCommand.class,
        QueueStateChange.PauseQueueCommand.class, QueueStateChange.ResumeQueueCommand.class,
        QueueStateChange.DeleteQueueCommand.class
    },
    footer = {
        "  ./muster queue list",
        "  ./muster queue put ranked rules.json --game arena"
    })
public final class QueueCommand implements MusterCommand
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
