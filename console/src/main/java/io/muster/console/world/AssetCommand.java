package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that list and define tradable assets. */
@Command(
    name = "asset",
    header = "Decide which currencies and items players may pass to each other.",
    description = "Only tradable assets move through guilds. See docs/games/saving.md.",
    subcommands = {AssetCommand.ListAssets.class, AssetCommand.PutAsset.class},
    exitCodeList = {
        "0:done",
        "2:the name is not valid",
        "4:refused, nothing was changed",
        "5:no world node or master replies, so the result is not known"
    },
    footer = {"  ./muster asset put sword --tradable", "  ./muster asset list"})
public final class AssetCommand implements MusterCommand
{
    private static final String RULE = "Only tradable assets move.";

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        spec.commandLine().usage(spec.commandLine().getErr());
        return CommandLine.ExitCode.USAGE;
    }

    @Command(name = "list", header = "List the assets that games and operators have defined.",
        footer = "  ./muster asset list")
    static final class ListAssets implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Override
        public Integer call()
        {
            options.print(options.call(WorldCall.ASSET_LIST, Cluster.arguments()), (page, out) ->
            {
                WorldText.table(out, page.path("items"), "asset tradable");
                out.println((page.path("items").isEmpty() ? "No asset is defined. " : "") + RULE);
            });
            return 0;
        }
    }

    /** The decision about an asset. It has no default, so that a command never changes what it does not name. */
    static final class Tradability
    {
        @Option(names = "--tradable", required = true, description = "players may move the asset")
        private boolean isTradable;

        @Option(names = "--no-tradable", required = true, description = "the asset stays with its owner")
        private boolean isBound;
    }

    @Command(name = "put", header = "Make an asset tradable or not, whatever the games declare.",
        footer = "  ./muster asset put sword --tradable")
    static final class PutAsset implements MusterCommand
    {
        @Mixin
        private WorldOptions options;

        @Parameters(paramLabel = "NAME", description = "the currency or the item; the case counts")
        private String asset;

        @ArgGroup(multiplicity = "1")
        private Tradability choice;

        @Mixin
        private ReasonOption reason;

        @Override
        public Integer call()
        {
            final ObjectNode change = Cluster.arguments().put("asset", asset).put("tradable", choice.isTradable);
            options.print(options.call(WorldCall.ASSET_PUT, reason.addTo(change)), (reply, out) -> out.println(
                asset + " is " + reply.path("outcome").asText() + " (" + reply.path("operation").asText() + "). " +
                    RULE));
            return 0;
        }
    }
}
