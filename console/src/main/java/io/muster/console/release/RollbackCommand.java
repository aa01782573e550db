package io.muster.console.release;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code muster rollback}. */
@Command(
    name = "rollback",
    header = "Withdraw the trial, or else go back to the version before the current one.",
    description = "Instances of the withdrawn version play to their end. Each further rollback goes back one more" +
        " version, up to eight. A rollback that would make stored data unreadable needs --force.",
    footer = { "  ./muster rollback", "  ./muster rollback --from 3k8f0d2m7q1x --reason \"shop is empty\"" })
public final class RollbackCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ChangeOptions options;

    @Mixin
    private ForceOption force;

    @Option(names = "--from", paramLabel = "VERSION", description = "refuse if another version would be withdrawn")
    private String expected = "";

    @Override
    public Integer call()
    {
        return options.finish(
            options.cluster.cluster().begin(force.addTo(Cluster.change("rollback", expected, options.reason))), spec);
    }
}
