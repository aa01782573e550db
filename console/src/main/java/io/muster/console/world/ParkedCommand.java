package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the parked owners. */
@Command(
    name = "parked",
    header = "List the accounts whose writes wait behind one that the store has refused.",
    footer = "  ./muster store parked")
final class ParkedCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Override
    public Integer call()
    {
        options.print(options.call(WorldCall.PARKED, Cluster.arguments()), StoreText::parked);
        return 0;
    }
}
