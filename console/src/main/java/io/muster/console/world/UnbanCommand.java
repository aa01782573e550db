package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends a ban. */
@Command(
    name = "unban",
    header = "End the ban of an account.",
    footer = "  ./muster account unban ada")
final class UnbanCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private AccountArgument account;

    @Override
    public Integer call()
    {
        options.printChange(
            options.call(WorldCall.UNBAN, reason.addTo(account.resolve(options))), account + " may log in");
        return 0;
    }
}
