package io.muster.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.Cluster;
import io.muster.console.cluster.ClusterCall;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.JsonFileOption;
import io.muster.console.find.TextTable;
import io.muster.console.report.FillingTable;
import io.muster.console.report.StrictNotice;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;

/** The leader, the masters and the latest operations of a cluster here or elsewhere. Each call reads them again. */
final class ClusterOverview
{
    private static final int OPERATIONS = 5;

    private final ClusterOption options;

    ClusterOverview(final ClusterOption options)
    {
        this.options = options;
    }

    String json()
    {
        final Cluster cluster = options.cluster();
        final ObjectNode root = (ObjectNode)cluster.call(ClusterCall.SUMMARY, Cluster.arguments());
        root.putArray("masterStates").addAll(cluster.items(ClusterCall.MASTERS));
        root.putArray("operations").addAll(cluster.rows("operations", "", "newest", OPERATIONS));
        return JsonFileOption.pretty(root) + System.lineSeparator();
    }

    /** A master that does not reply has only a name and a role. */
    private static ObjectNode complete(final ObjectNode master)
    {
        List.of("term", "position", "lagBytes").stream().filter((column) -> !master.has(column))
            .forEach((column) -> master.put(column, "-"));
        return master;
    }

    String text()
    {
        final StringWriter text = new StringWriter();
        final PrintWriter page = new PrintWriter(text);
        final Cluster cluster = options.cluster();
        final JsonNode summary = cluster.call(ClusterCall.SUMMARY, Cluster.arguments());
        page.printf(Locale.ROOT, "%s  %d of %d masters up, %d may fail  %,d nodes  %,d users  %,d instances%n%n",
            summary.path("leader").isNull() ? "No master leads." :
                summary.path("leader").asText() + " leads (term " + summary.path("term").asLong() + ")",
            summary.path("mastersUp").asInt(), summary.path("masters").asInt(),
            summary.path("failureTolerance").asInt(), summary.path("nodes").asLong(),
            summary.path("users").asLong(), summary.path("instances").asLong());
        FillingTable.ofSummary(summary).forEach((table) -> page.printf(Locale.ROOT, "%s%n%n", table.warning()));
        if (summary.has(StrictNotice.FIELD))
        {
            page.printf(Locale.ROOT, "%s%n%n", summary.get(StrictNotice.FIELD).asText());
        }
        new TextTable(cluster.items(ClusterCall.MASTERS).stream().map(ClusterOverview::complete).toList()).print(page);
        final List<ObjectNode> operations = cluster.rows("operations", "", "newest", OPERATIONS);
        if (!operations.isEmpty())
        {
            page.println();
            operations.forEach((row) -> row.retain("id", "kind", "target", "state", "phase"));
            new TextTable(operations).print(page);
        }
        return text.toString();
    }
}
