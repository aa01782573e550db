package io.muster.console.settings;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.find.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;

import static io.muster.node.text.PlainJson.JSON;

/** Lists settings with their values, sources and purposes. */
@Command(
    name = "list",
    header = "List the settings of the cluster and of its processes.",
    description = {
        "Settings of the cluster are part of the log: `muster settings set` changes them without a restart.",
        "",
        "The others belong to one process, and are read from its file when it starts. Without --all, those with their" +
            " default value are left out."
    },
    footer = {
        "  ./muster settings list",
        "  ./muster settings list --all --json"
    })
public final class ListSettingsCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--all", description = "also settings of processes that have their default value")
    private boolean isAll;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final List<ObjectNode> rows =
            Cluster.itemsOf(options.cluster().call(ClusterCall.SETTINGS, Cluster.arguments().put("all", isAll)));
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson)
        {
            final ArrayNode array = JSON.createArrayNode();
            rows.forEach(array::add);
            out.println(array.toPrettyString());
        }
        else
        {
            rows.forEach((row) -> row.remove("range"));
            new TextTable(rows).print(out);
        }
        return 0;
    }
}
