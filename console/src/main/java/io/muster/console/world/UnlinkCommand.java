package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a credential from an account. */
@Command(
    name = "unlink",
    header = "Remove a credential from an account, and log it out everywhere.",
    description = "The last credential stays; reset-password replaces it.",
    footer = "  ./muster account unlink ada 4503599627370001 --reason \"stolen phone\"")
final class UnlinkCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;
    @Mixin
    private ReasonOption reason;
    @Mixin
    private AccountArgument account;
    @Parameters(index = "1", paramLabel = "CREDENTIAL", description = "its id, from ./muster account show")
    private long credentialId;
    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    private boolean isConfirmed;

    @Override
    public Integer call()
    {
        final ObjectNode arguments = reason.addTo(account.resolve(options).put("credentialId", credentialId));
        if (options.confirm(isConfirmed, "Remove the credential " + credentialId + " of " + account + "?"))
        {
            options.printChange(options.call(WorldCall.UNLINK, arguments),
                "The credential is removed, and " + account + " is logged out everywhere");
        }
        return 0;
    }
}
