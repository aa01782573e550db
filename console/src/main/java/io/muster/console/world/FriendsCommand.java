package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the friends, requests and blocks of an account. */
@Command(
    name = "friends",
    header = "List the friends, requests and blocks of an account.",
    description = "An incoming request is from the other account, and an outgoing request is to it.",
    footer = "  ./muster account friends ada")
final class FriendsCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private AccountArgument account;

    @Override
    public Integer call()
    {
        options.print(options.call(WorldCall.FRIENDS, account.resolve(options)), AccountText::friends);
        return 0;
    }
}
