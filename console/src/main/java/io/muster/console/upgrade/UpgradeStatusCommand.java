package io.muster.console.upgrade;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.master.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.find.TextTable;
import io.muster.console.upgrade.ProcessVersions.ProcessVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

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
    private static final ObjectMapper JSON = new ObjectMapper();

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption clusterOption;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final ProcessVersions versions = ProcessVersions.read(clusterOption.cluster());
        final List<ObjectNode> rows = versions.all().stream().map(UpgradeStatusCommand::row).toList();
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson)
        {
            final ObjectNode page = JSON.createObjectNode()
                .put("featureLevel", versions.levelInForce())
                .put("featureLevelMax", versions.levelMax())
                .put("next", next(versions));
            final ArrayNode processes = page.putArray("processes");
            rows.forEach(processes::add);
            out.println(page.toPrettyString());
            return 0;
        }
        new TextTable(rows).print(out);
        out.println();
        out.println("The cluster has feature level " + versions.levelInForce() + ". " + next(versions));
        return 0;
    }

    private static ObjectNode row(final ProcessVersion process)
    {
        return JSON.createObjectNode().put("process", process.name())
            .put("version", process.isUnknown() ? "no reply" : process.version())
            .put("supports", process.level());
    }

    private static String next(final ProcessVersions versions)
    {
        if (versions.levelMax() <= versions.levelInForce())
        {
            return "No process supports a higher one, so there is nothing to finalize.";
        }
        final List<ProcessVersion> old = versions.below(versions.levelMax());
        return old.isEmpty() ?
            "All processes support " + versions.levelMax() + ": ./muster upgrade finalize " + versions.newestVersion() :
            "To be upgraded to " + versions.newestVersion() + ": " +
                old.stream().map(ProcessVersion::name).collect(Collectors.joining(", ")) + ".";
    }
}
