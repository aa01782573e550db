package io.muster.console.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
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

/** Shows the version of each process, and what is left to do. */
@Command(
    name = "status",
    header = "Show the version of each process.",
    description = {
        "The feature level of the cluster says which version all processes act like. It stays the same while" +
            " processes are upgraded one by one, so that each can still return to its previous version."
    },
    footer = "  ./muster upgrade status --json")
public final class UpgradeStatusCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final JsonNode page = options.cluster().call(ClusterCall.UPGRADE, Cluster.arguments());
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson)
        {
            out.println(page.toPrettyString());
            return 0;
        }
        new TextTable(page.path("processes").valueStream().map(ObjectNode.class::cast).toList()).print(out);
        out.println();
        out.println("The cluster has feature level " + page.path("featureLevel") + ". " + page.path("next").asText());
        return 0;
    }
}
