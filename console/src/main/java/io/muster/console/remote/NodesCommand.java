package io.muster.console.remote;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the nodes that have registered with the master. */
@Command(
    name = "nodes",
    header = "List the nodes that have registered with the master.",
    footer = {
        "  ./muster nodes",
        "  ./muster nodes --where 'kind=game up=yes' --order load"
    })
public final class NodesCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ListingOptions listing;

    @Override
    public Integer call()
    {
        listing.print(spec.commandLine().getOut(), "nodes", null);
        return 0;
    }
}
