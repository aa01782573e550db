package io.muster.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.find.TextTable;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.remote.RecordReader;
import io.muster.console.remote.ServerOption;
import io.muster.console.report.ClusterReport;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The leader, the masters and the latest operations of a cluster here or elsewhere. Each call reads them again. */
final class ClusterOverview
{
    private static final int OPERATIONS = 5;

    private final ServerOption server;

    ClusterOverview(final ServerOption server)
    {
        this.server = server;
    }

    private JsonNode summary()
    {
        return server.isRemote() ? server.client().get("/v1/cluster") :
            new ClusterReport(BackgroundCluster.find(server.data())).summary();
    }

    private JsonNode masters()
    {
        return server.isRemote() ? server.client().get("/v1/masters") :
            new ClusterReport(BackgroundCluster.find(server.data())).masters();
    }

    private List<ObjectNode> operations()
    {
        return new RecordReader(server).read("operations", "operations", "", "newest", OPERATIONS).rows();
    }

    String json()
    {
        final ObjectNode root = (ObjectNode)summary();
        root.set("masterStates", masters().path("items"));
        root.putArray("operations").addAll(operations());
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
        final JsonNode cluster = summary();
        page.printf(Locale.ROOT, "%s  %d of %d masters up, %d may fail  %,d nodes  %,d users  %,d instances%n%n",
            cluster.path("leader").isNull() ? "No master leads." :
                cluster.path("leader").asText() + " leads (term " + cluster.path("term").asLong() + ")",
            cluster.path("mastersUp").asInt(), cluster.path("masters").asInt(),
            cluster.path("failureTolerance").asInt(), cluster.path("nodes").asLong(),
            cluster.path("users").asLong(), cluster.path("instances").asLong());
        final List<ObjectNode> masters = new ArrayList<>();
        masters().path("items").forEach((item) -> masters.add(complete((ObjectNode)item)));
        new TextTable(masters).print(page);
        final List<ObjectNode> operations = operations();
        if (!operations.isEmpty())
        {
            page.println();
            operations.forEach((row) -> row.retain("id", "kind", "target", "state", "phase"));
            new TextTable(operations).print(page);
        }
        return text.toString();
    }
}
