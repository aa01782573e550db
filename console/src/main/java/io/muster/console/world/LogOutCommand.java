package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Logs an account out everywhere. */
@Command(
    name = "logout",
    header = "Log an account out everywhere, and revoke its tokens.",
    description = "The player can log in again with a credential.",
    footer = "  ./muster account logout ada --yes")
final class LogOutCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private AccountArgument account;

    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    private boolean isConfirmed;

    @Override
    public Integer call()
    {
        final ObjectNode arguments = reason.addTo(account.resolve(options));
        if (options.confirm(isConfirmed, "Log out " + account + " everywhere?"))
        {
            options.printChange(options.call(WorldCall.LOGOUT, arguments), account + " is logged out everywhere");
        }
        return 0;
    }
}
