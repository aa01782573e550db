package io.muster.console.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.match.report.Explainer;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;

/** Lists the waiting tickets. */
@Command(
    name = "tickets",
    header = "List the waiting tickets, oldest first.",
    description = {
        "Each player has a row for each of its queues. The key is the number by which the queue sorts."
    },
    footer = {
        "  ./muster match tickets",
        "  ./muster match tickets duel --limit 10"
    })
public final class ListTicketsCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(arity = "0..1", paramLabel = "QUEUE", description = "only this queue")
    private String queue;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "50", description = "rows to show (${DEFAULT-VALUE})")
    @OptionRange(min = 1, max = 1_000)
    private int rowsMax;

    @Option(names = "--json", description = "print JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final ObjectNode arguments = Cluster.arguments().put("limit", rowsMax);
        final JsonNode reply =
            options.cluster().call(ClusterCall.TICKETS, queue == null ? arguments : arguments.put("queue", queue));
        if (isJson)
        {
            out.println(QueueText.json(reply));
            return 0;
        }
        final List<ObjectNode> rows = Cluster.itemsOf(reply);
        final long total = reply.path("total").asLong();
        out.println("Waiting players: " + total + (total > rows.size() ? "; the oldest " + rows.size() + ":" : "."));
        if (!rows.isEmpty())
        {
            rows.forEach((row) -> row.put("waited", Explainer.seconds(row.path("waitedMs").asLong())));
            QueueText.print(out, rows, "queue node user=userId name state waited party key attributes");
        }
        return 0;
    }
}
