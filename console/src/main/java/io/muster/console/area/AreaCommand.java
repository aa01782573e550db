package io.muster.console.area;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.remote.ListingOptions;
import io.muster.console.world.ReasonOption;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Lists the areas. Subcommands change them. */
@Command(
    name = "area",
    header = "List, define and delete the areas that players enter by name.",
    description = "The instances of an area are its layers. They open when players need them, and close when empty.",
    subcommands = { PutAreaCommand.class, AreaCommand.Delete.class },
    footer = {
        "  ./muster area",
        "  ./muster area put town --game realm --capacity 50",
        "  ./muster area delete town",
        "  ./muster find layers --where area=town" })
public final class AreaCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ListingOptions listing;

    @Override
    public Integer call()
    {
        listing.print(spec.commandLine().getOut(), "areas", null);
        return 0;
    }

    /** Deletes an area. */
    @Command(
        name = "delete",
        header = "Delete an area. Its players play on, and each layer closes when it is empty.",
        footer = "  ./muster area delete town")
    static final class Delete implements MusterCommand
    {
        @ParentCommand
        private AreaCommand parent;

        @Mixin
        private ClusterOption options;

        @Mixin
        private ReasonOption reason;

        @Parameters(paramLabel = "NAME", description = "name of the area")
        private String name;

        @Override
        public Integer call()
        {
            options.cluster().call(ClusterCall.DELETE_AREA, reason.addTo(Cluster.arguments().put("area", name)));
            parent.spec.commandLine().getOut().println("The area " + name + " is deleted.");
            return 0;
        }
    }
}
