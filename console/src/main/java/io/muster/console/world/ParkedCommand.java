package io.muster.console.world;

import io.muster.console.cluster.Cluster;
import io.muster.console.cluster.world.WorldCall;
import io.muster.console.command.MusterCommand;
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
