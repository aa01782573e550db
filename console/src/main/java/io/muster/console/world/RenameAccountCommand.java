package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Gives an account another name. */
@Command(
    name = "rename",
    header = "Give an account another name.",
    description = "The player stays logged in. Mute the account if it must not choose a name again.",
    footer = "  ./muster account rename ada \"Ada Byron\" --reason \"ticket 815\"")
final class RenameAccountCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;
    @Mixin
    private ReasonOption reason;
    @Mixin
    private AccountArgument account;
    @Parameters(index = "1", paramLabel = "NAME", description = "the new name")
    private String name;

    @Override
    public Integer call()
    {
        options.printChange(options.call(WorldCall.RENAME, reason.addTo(account.resolve(options).put("name", name))),
            account + " is now named " + name);
        return 0;
    }
}
