package io.muster.console.settings;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.find.TextTable;
import io.muster.console.master.ClusterOption;
import io.muster.console.remote.ApiOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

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
    private static final ObjectMapper JSON = new ObjectMapper();

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption clusterOption;

    @Mixin
    private ApiOption api;

    @Option(names = "--all", description = "also settings of processes that have their default value")
    private boolean isAll;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final List<ObjectNode> rows =
            api.isRemote() ? readRemote() : KnownSettings.read(clusterOption.cluster()).rows(isAll);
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

    private List<ObjectNode> readRemote()
    {
        final List<ObjectNode> rows = new ArrayList<>();
        api.client().get("/v1/settings?all=" + isAll).path("items").forEach((item) -> rows.add((ObjectNode)item));
        return rows;
    }
}
