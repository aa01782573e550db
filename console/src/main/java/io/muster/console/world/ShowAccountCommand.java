package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows an account. */
@Command(
    name = "show",
    header = "Show an account with its credentials, ban, balances and ratings.",
    footer = "  ./muster account show ada")
final class ShowAccountCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private AccountArgument account;

    @Override
    public Integer call()
    {
        options.print(options.call(WorldCall.SHOW, account.resolve(options)), AccountText::account);
        return 0;
    }
}
