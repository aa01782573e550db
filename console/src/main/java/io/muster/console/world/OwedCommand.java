package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the parked grants. */
@Command(
    name = "owed",
    header = "List the rewards and guild assets that their accounts cannot take yet.",
    footer = "  ./muster store owed")
final class OwedCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Option(names = "--after", paramLabel = "ID", description = "continue behind the previous page")
    @OptionRange(min = 0, max = Integer.MAX_VALUE)
    private Long after;

    @Override
    public Integer call()
    {
        final ObjectNode query = Cluster.arguments().put("after", after).removeNulls();
        options.print(options.call(WorldCall.OWED, query), (page, out) ->
        {
            WorldText.table(out, page.path("items"), "id account=accountId amounts reason cause since=@sinceMs");
            out.println(page.path("items").isEmpty() ? "Nothing is owed." :
                "Each grant is paid when its account can take it." +
                (page.has("next") ? " Continue with --after " + page.get("next").asText() : ""));
        });
        return 0;
    }
}
