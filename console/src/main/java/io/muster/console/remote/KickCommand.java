package io.muster.console.remote;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Logs a user out. */
@Command(
    name = "kick",
    header = "Log a user out.",
    description = {
        "The user loses its seat, and its client does not log in again by itself. The player can log in again: this" +
            " is no ban."
    },
    exitCodeList = {
        "0:the user is logged out",
        "2:there is no such user, or no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "5:the result is not known yet"
    },
    footer = {
        "  ./muster kick ada",
        "  ./muster kick 4711 --yes --reason \"insults in the chat\""
    })
public final class KickCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private RemovalOptions removal;

    @Parameters(paramLabel = "USER", description = "name or id of the user")
    private String user;

    @Override
    public Integer call()
    {
        removal.run(spec.commandLine().getOut(), "kick", user, "Log out " + user + "?",
            user + " is logged out.");
        return 0;
    }
}
