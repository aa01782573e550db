package io.muster.console.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.monitor.ClusterHealth;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.find.TextTable;
import io.muster.operations.report.FillingTable;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;

/** The leader, masters, alerts and latest operations of a cluster here or elsewhere. Each call reads them again. */
public final class ClusterOverview
{
    private static final int OPERATIONS = 5;

    private final ClusterOption options;

    public ClusterOverview(final ClusterOption options)
    {
        this.options = options;
    }

    public String json()
    {
        final Cluster cluster = options.cluster();
        final ObjectNode root = (ObjectNode)cluster.call(ClusterCall.SUMMARY, Cluster.arguments());
        root.putArray("masterStates").addAll(cluster.items(ClusterCall.MASTERS));
        root.putArray("operations").addAll(cluster.rows("operations", "", "newest", OPERATIONS));
        return root.setAll(health(cluster)).toPrettyString() + System.lineSeparator();
    }

    private ObjectNode health(final Cluster cluster)
    {
        return cluster instanceof DirectCluster direct ? ClusterHealth.read(direct.processes()) :
            ((ObjectNode)options.api().get("/v1/monitor")).retain("alerts", "regions", "facts");
    }

    /** A master that does not reply has only a name and a role. */
    private static ObjectNode complete(final ObjectNode master)
    {
        List.of("term", "position", "lagBytes").stream().filter((column) -> !master.has(column))
            .forEach((column) -> master.put(column, "-"));
        return master;
    }

    public String text()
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
        final List<String> health = HealthLines.of(health(cluster));
        if (!health.isEmpty())
        {
            String.join("\n", health).strip().lines().forEach(page::println);
            page.println();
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
