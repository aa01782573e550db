package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the state of the store. */
@Command(
    name = "status",
    header = "Show shards, statistics, slow operations, and the spools of the game nodes.",
    footer = "  ./muster store status --json")
final class StoreStatusCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Option(names = "--audit",
        description = "also compare every balance with the ledger, which reads all of it")
    private boolean isAudited;

    @Override
    public Integer call()
    {
        final ObjectNode status = (ObjectNode)options.call(WorldCall.STATUS, Cluster.arguments());
        if (isAudited)
        {
            status.set("audit", options.call(WorldCall.AUDIT, Cluster.arguments()));
        }
        options.print(status, StoreText::status);
        return status.at("/audit/mismatches").asLong() == 0 ? 0 : 1;
    }
}
