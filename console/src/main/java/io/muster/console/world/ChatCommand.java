package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The commands of moderators for chat. */
@Command(
    name = "chat",
    header = "Read the history of a chat channel, and delete messages.",
    description = {
        "A channel is a name, announcements, or one of guild, party, instance, inbox, sent and notifications with" +
            " a colon and an id. See docs/clients/social.md."
    },
    subcommands = {ChatHistoryCommand.class, RemoveMessageCommand.class},
    exitCodeList = {
        "0:done",
        "2:there is no such channel or message, or there is no terminal to ask for a confirmation",
        "5:no world node or database replies"
    },
    footer = {
        "  ./muster chat history lobby",
        "  ./muster chat remove guild:7 42 --reason insult"
    })
public final class ChatCommand implements MusterCommand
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
