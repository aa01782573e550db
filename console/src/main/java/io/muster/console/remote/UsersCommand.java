package io.muster.console.remote;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the users. Subcommands change them. */
@Command(
    name = "users",
    header = "List the users, or manage them.",
    subcommands = RevokeKeysCommand.class,
    footer = {
        "  ./muster users revoke ada     disconnect ada, and make its keys invalid",
        "  ./muster users --where node=11"
    })
public final class UsersCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ListingOptions listing;

    @Override
    public Integer call()
    {
        listing.print(spec.commandLine().getOut(), "users", null);
        return 0;
    }
}
