package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists accounts. */
@Command(
    name = "list",
    header = "List the accounts, with SQLite and PostgreSQL the newest first.",
    footer = "  ./muster account list --limit 20")
final class ListAccountsCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "50", description = "at most 1,000 (default: 50)")
    private int limit;

    @Option(names = "--after", paramLabel = "ID", description = "continue after this account")
    private Long afterOrNull;

    @Override
    public Integer call()
    {
        options.print(options.call(WorldCall.ACCOUNTS,
            Cluster.arguments().put("limit", limit).put("after", afterOrNull)), AccountText::list);
        return 0;
    }
}
