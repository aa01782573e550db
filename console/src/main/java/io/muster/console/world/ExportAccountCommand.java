package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints all data of an account. */
@Command(
    name = "export",
    header = "Print all data of an account as JSON.",
    footer = "  ./muster account export ada --reason \"ticket 815\" > ada.json")
final class ExportAccountCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private AccountArgument account;

    @Override
    public Integer call()
    {
        final JsonNode export = options.call(WorldCall.EXPORT, reason.addTo(account.resolve(options)));
        spec.commandLine().getOut().println(export.toPrettyString());
        if (!export.path("isLedgerComplete").asBoolean())
        {
            final JsonNode ledger = export.path("ledger");
            spec.commandLine().getErr().println("The ledger is longer. For older entries: ./muster account ledger " +
                export.at("/account/id") + " --json --after " + ledger.path(ledger.size() - 1).path("entry"));
        }
        return 0;
    }
}
