package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;

/** Lists the reports of players. */
@Command(
    name = "reports",
    header = "List the messages that players have reported, oldest first.",
    subcommands = CloseReportCommand.class,
    footer = {
        "  ./muster reports",
        "  ./muster reports close 12 upheld --reason \"muted for a day\""
    })
public final class ReportsCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Option(names = "--all", description = "list closed reports too")
    private boolean isAll;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
        description = "maximum number of reports (default: ${DEFAULT-VALUE})")
    @OptionRange(min = 1, max = 1_000)
    private int limit;

    @Option(names = "--after", paramLabel = "REPORT", description = "continue with the reports after this one")
    @OptionRange(min = 0, max = Integer.MAX_VALUE)
    private int after;

    @Override
    public Integer call()
    {
        options.print(options.call(WorldCall.REPORTS,
            Cluster.arguments().put("limit", limit).put("after", after).put("all", isAll)), this::print);

        return 0;
    }

    private void print(final JsonNode page, final PrintWriter out)
    {
        if (page.path("items").isEmpty())
        {
            out.println(isAll ? "There are no reports." : "No report is open.");
        }
        WorldText.table(out, page.path("items"),
            "id time=@reportedMs outcome reporter=reporterId author=accountId user=userId channel number text reason");
        if (page.has("next"))
        {
            out.println("For later reports add: --after " + page.path("next").asText());
        }
    }
}
