package io.muster.console.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.Confirmation;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Ends an upgrade: raises the feature level of the cluster to that of the new version. */
@Command(
    name = "finalize",
    header = "Allow what a new version has added, after all processes were upgraded.",
    description = {
        "Until then every process can return to its previous version. Afterwards the previous version cannot read the" +
            " log any more: the only way back is a backup."
    },
    exitCodeList = {
        "0:the cluster has the feature level of the version",
        "2:the confirmation is missing",
        "4:refused, nothing was changed",
        "5:the result is not known yet"
    },
    footer = "  ./muster upgrade finalize 0.6 --confirm 0.6 --reason \"a week without problems\"")
public final class FinalizeCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(paramLabel = "VERSION", description = "the version that all processes run, such as 0.6")
    private String version;

    @Option(names = "--confirm", paramLabel = "VERSION", description = "repeat the version to confirm")
    private String confirmed;

    @Option(names = "--without-backup", description = "also if there is no recent backup")
    private boolean isWithoutBackup;

    @Option(names = "--json", description = "print the result as JSON")
    private boolean isJson;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "",
        description = "recorded with the operation, at most 160 bytes")
    private String reason;

    @Override
    public Integer call()
    {
        final Cluster cluster = options.cluster();
        final JsonNode check = cluster.call(ClusterCall.CHECK_UPGRADE,
            Cluster.arguments().put("version", version).put("withoutBackup", isWithoutBackup));
        if (!check.path("isNeeded").asBoolean())
        {
            print(check.path("featureLevel").asInt(), false,
                ", the highest that " + version + " supports. Nothing was changed.");
            return 0;
        }
        Confirmation.requireName(version, confirmed,
            "afterwards the previous version cannot read the log, and the only way back is a backup");
        cluster.run(Cluster.change("finalize", version, reason).put("withoutBackup", isWithoutBackup));
        print(check.path("featureLevelMax").asInt(), true, ". The upgrade to " + version + " is final.");
        return 0;
    }

    private void print(final int level, final boolean isChanged, final String end)
    {
        spec.commandLine().getOut().println(isJson ?
            "{\"featureLevel\": " + level + ", \"isChanged\": " + isChanged + "}" :
            "The cluster has feature level " + level + end);
    }
}
