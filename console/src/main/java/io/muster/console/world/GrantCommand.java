package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.world.WorldCall;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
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

    @Option(names = "--key", paramLabel = "KEY", description = "8 to 100 characters; a repetition with the same" +
        " key changes nothing (default: a new key)")
    private String givenKey;

    @Option(names = {"-y", "--yes"}, description = "do not ask before taking")
    private boolean isConfirmed;

    @Override
    public Integer call()
    {
        final String key = givenKey == null ? WorldOptions.newKey() : givenKey;
        if (!key.matches("[!-~]{8,100}"))
        {
            throw ErrorCode.OPTION_INVALID.exception("--key has 8 to 100 characters of ASCII, without spaces");
        }
        final ObjectNode grant = reason.addTo(account.resolve(options));
        assets.forEach(grant.putObject("assets")::put);
        if (options.confirm(isConfirmed || assets.values().stream().allMatch((amount) -> amount >= 0),
            "Take from the balances of " + account + "?"))
        {
            final JsonNode result = send(grant, key);
            options.printChange(result, AccountText.grant(result));
        }
        return 0;
    }

    /** The operator needs the key to repeat a grant whose result is not known. */
    private JsonNode send(final ObjectNode grant, final String key)
    {
        try
        {
            return options.call(WorldCall.GRANT, grant, key);
        }
        catch (final CodedException ex)
        {
            final boolean isKnown = ex.error().exitStatus() == ErrorCode.OPTION_INVALID.exitStatus() ||
                ex.error().exitStatus() == ErrorCode.KEY_REUSED.exitStatus();
            throw isKnown ? ex : ex.error().exception(ex.getMessage().substring(ex.error().code().length() + 1) +
                "; repeat the command with --key " + key, ex);
        }
    }
}
