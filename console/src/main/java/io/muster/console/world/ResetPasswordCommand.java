package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Gives an account a random password. */
@Command(
    name = "reset-password",
    header = "Give an account a new random password, and log it out everywhere.",
    description = "The password is printed once. It logs in with the name of the account. The address, devices," +
        " Steam and issuers are unlinked, because they may be a thief's.",
    footer = "  ./muster account reset-password ada --reason \"ticket 815\"")
final class ResetPasswordCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private AccountArgument account;

    @Option(names = "--keep-credentials", description = "unlink nothing, as for a forgotten password")
    private boolean keepsCredentials;
    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    private boolean isConfirmed;

    @Override
    public Integer call()
    {
        final ObjectNode arguments = reason.addTo(account.resolve(options));
        if (keepsCredentials)
        {
            arguments.put("keepCredentials", true);
        }
        if (options.confirm(isConfirmed, "Replace the password of " + account +
            (keepsCredentials ? "?" : ", and unlink all other credentials?")))
        {
            final JsonNode result = options.call(WorldCall.PASSWORD, arguments);
            options.printChange(result, "The new password of " + account + " is " + result.path("password").asText());
        }
        return 0;
    }
}
