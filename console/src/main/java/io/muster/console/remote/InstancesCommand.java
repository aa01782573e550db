package io.muster.console.remote;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the game instances. */
@Command(
    name = "instances",
    header = "List the game instances.",
    footer = {
        "  ./muster instances",
        "  ./muster instances --where 'type=arena free>0'"
    })
public final class InstancesCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ListingOptions listing;

    @Override
    public Integer call()
    {
        listing.print(spec.commandLine().getOut(), "instances", null);
        return 0;
    }
}
