package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Map;

/** Gives or takes currency and items. */
@Command(
    name = "grant",
    header = "Give currency and items, or take them with negative amounts.",
    description = "All amounts are applied or none. No balance falls below zero.",
    footer = {
        "  ./muster account grant ada coins=500 sword=1 --key order-4711",
        "  ./muster account grant ada coins=-500 --reason refund --yes"
    })
final class GrantCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private AccountArgument account;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "ASSET=AMOUNT",
        description = "such as coins=500")
    private Map<String, Long> assets;

    @Mixin
    private KeyOption key;

    @Option(names = {"-y", "--yes"}, description = "do not ask before taking")
    private boolean isConfirmed;

    @Override
    public Integer call()
    {
        key.check();
        final ObjectNode grant = reason.addTo(account.resolve(options));
        assets.forEach(grant.putObject("assets")::put);
        if (options.confirm(isConfirmed || assets.values().stream().allMatch((amount) -> amount >= 0),
            "Take from the balances of " + account + "?"))
        {
            final JsonNode result = key.send(options, WorldCall.GRANT, grant);
            options.printChange(result, AccountText.grant(result));
        }
        return 0;
    }
}
