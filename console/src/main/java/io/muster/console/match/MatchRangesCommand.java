package io.muster.console.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.QueueRows;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Shows the range tables. */
@Command(
    name = "ranges",
    header = "Show which node has which keys, and what moves.",
    description = {
        "The key of a queue is the number by which it sorts tickets, such as the rating."
    },
    footer = {
        "  ./muster match ranges"
    })
public final class MatchRangesCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--json", description = "print JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final QueueRows queues = QueueRows.of(options.cluster());
        final List<ObjectNode> rows = new ArrayList<>();
        for (final ObjectNode queue : queues.distinct())
        {
            for (final String list : List.of("ranges", "previous"))
            {
                for (final JsonNode range : queue.get(list))
                {
                    final int percent = queue.get("previousPercent").asInt();
                    final JsonNode owner =
                        queues.all().stream().filter((row) -> row.get("queue").equals(queue.get("queue")) &&
                        row.get("nodeId").equals(range.get("nodeId"))).findFirst().orElse(queue.objectNode());
                    rows.add(((ObjectNode)range).put("queue", queue.get("queue").asText()).put("epoch",
                        queue.get("epoch").asLong())
                        .put("tickets", owner.path("ticketsWaiting").asLong()).put("ticketsPerSecond",
                        owner.path("ticketsPerSecond").asLong()).put("state", percent == 0 ? "active" :
                        list.equals("ranges") ? "growing, " + (100 - percent) + " %" : "shrinking, " + percent + " %"));
                }
            }
        }
        if (isJson)
        {
            out.println(QueueText.json(rows));
        }
        else
        {
            QueueText.print(out, rows, "queue epoch from to node tickets new/s=ticketsPerSecond state");
        }
        return 0;
    }
}
