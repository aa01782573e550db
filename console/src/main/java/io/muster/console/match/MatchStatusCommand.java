package io.muster.console.match;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.ClusterCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Shows the depths, waits and quality of the queues. */
@Command(
    name = "status",
    header = "Show waiting players, waits and quality.",
    description = {
        "Figures count from the time at which a node loaded the version of the queue. The error is the median" +
            " difference between the expected wait and the real one."
    },
    footer = {
        "  ./muster match status --bands"
    })
public final class MatchStatusCommand implements MusterCommand
{
    private static final String WAITS = " p50Ms=waitP50Ms p95Ms=waitP95Ms p99Ms=waitP99Ms quality";

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--json", description = "print JSON")
    private boolean isJson;

    @Option(names = "--bands", description = "a row for each band of ratings")
    private boolean isByBand;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final List<ObjectNode> rows = options.cluster().items(ClusterCall.QUEUES).stream()
            .filter((row) -> row.get("isOwner").asBoolean() || !row.get("bands").isEmpty()).toList();
        if (isJson)
        {
            out.println(QueueText.json(rows.stream().map((row) -> row.without("definition")).toList()));
        }
        else if (isByBand)
        {
            final List<ObjectNode> bands = new ArrayList<>();
            rows.forEach(
                (row) -> row.get("bands").forEach((band) -> bands.add(row.deepCopy().setAll((ObjectNode)band))));
            QueueText.print(out, bands,
                "queue node from tickets=ticketsWaiting players=playersWaiting matched=ticketsMatched" + WAITS);
        }
        else
        {
            print(rows, out);
        }
        return 0;
    }

    private static void print(final List<ObjectNode> rows, final PrintWriter out)
    {
        out.println(rows.stream().mapToLong((row) -> row.get("playersWaiting").asLong()).sum() + " players wait in " +
            rows.stream().map((row) -> row.get("queue")).distinct().count() + " queues.");
        QueueText.print(out, rows,
            "queue node tickets=ticketsWaiting players=playersWaiting new/s=ticketsPerSecond backfills matches" +
            WAITS + " errorMs=expectedWaitErrorP50Ms");
        rows.stream().filter((row) -> !row.get("obstacle").asText().isEmpty()).map(
            (row) -> row.get("queue").asText() + ": " + row.get("obstacle").asText()).distinct().forEach(out::println);
        rows.forEach((row) -> row.path("notes").forEach((note) ->
            out.println(row.get("queue").asText() + " on " + row.get("node").asText() + ": " + note.asText())));
        rows.stream().filter((row) -> !row.get("recentMatches").isEmpty())
            .forEach((row) -> out.println("A recent match of " + row.get("queue").asText() +
            ": ./muster match explain " + row.get("recentMatches").get(0)));
    }
}
