package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists a page of an account's ledger. */
@Command(
    name = "ledger",
    header = "List the movements of an account's currency and items, newest first.",
    footer = "  ./muster account ledger ada --limit 100")
final class LedgerCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private AccountArgument account;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
        description = "maximum number of entries (default: ${DEFAULT-VALUE})")
    @OptionRange(min = 1, max = 1_000)
    private int limit;

    @Option(names = "--after", paramLabel = "ENTRY",
        description = "continue with the entries that are older than this one")
    private Long after;

    @Override
    public Integer call()
    {
        final ObjectNode page = account.resolve(options).put("limit", limit);
        options.print(
            options.call(WorldCall.LEDGER, after == null ? page : page.put("after", after)), AccountText::ledger);
        return 0;
    }
}
