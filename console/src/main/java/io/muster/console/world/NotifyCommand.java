package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends a notification to one account or to all players. */
@Command(
    name = "notify",
    header = "Send a notification to one account, or to all players.",
    description = "Players that are offline can read it later. The text is not recorded in the audit.",
    footer = {
        "  ./muster notify --to ada \"Your order has arrived\" --key order-4711",
        "  ./muster notify --all \"Maintenance at 18:00 UTC\""
    })
public final class NotifyCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @ArgGroup(multiplicity = "1")
    private Receivers receivers;

    @Parameters(paramLabel = "TEXT", description = "up to 2,000 bytes, such as a sentence or JSON")
    private String text;

    @Option(names = "--key", paramLabel = "KEY",
        description = "8 to 100 characters; a repeat with the same key sends nothing (default: a random key)")
    private String key = WorldOptions.newKey();

    private static final class Receivers
    {
        @Option(names = "--to", paramLabel = "ACCOUNT", required = true, description = "an id or a name")
        private String account;

        @Option(names = "--all", required = true, description = "send it to all players")
        private boolean isAll;
    }

    @Override
    public Integer call()
    {
        final JsonNode result = receivers.isAll ?
            options.call(WorldCall.ANNOUNCE, Cluster.arguments().put("text", text), key) :
            options.call(WorldCall.NOTIFY, AccountArgument.resolve(options, receivers.account).put("text", text), key);
        options.printChange(result, result.path("outcome").asText().equals("repeated") ?
            "This key was sent before, so nothing was sent" :
            "Sent to " + (receivers.isAll ? "all players" : receivers.account));

        return 0;
    }
}
