package io.muster.console.remote;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.RecordSearch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the operations with the operators who requested them, newest first. */
@Command(
    name = "audit",
    header = "List the operations with the operators who requested them, newest first.",
    footer = {
        "  ./muster audit",
        "  ./muster audit --where kind=promote --limit 5"
    })
public final class AuditCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ListingOptions listing;

    @Override
    public Integer call()
    {
        listing.print(spec.commandLine().getOut(), RecordSearch.AUDIT, "newest");
        return 0;
    }
}
