package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.world.WorldCall;
import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Gives an account a random password. */
@Command(
    name = "reset-password",
    header = "Give an account a new random password, and log it out everywhere.",
    description = "The password is printed once. An account that had no password can then log in with its name.",
    footer = "  ./muster account reset-password ada --reason \"ticket 815\"")
final class ResetPasswordCommand implements MusterCommand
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
        if (options.confirm(isConfirmed, "Replace the password of " + account + "?"))
        {
            final JsonNode result = options.call(WorldCall.PASSWORD, arguments);
            options.printChange(result, "The new password of " + account + " is " + result.path("password").asText());
        }
        return 0;
    }
}
