package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.Confirmation;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deletes an account. */
@Command(
    name = "delete",
    header = "Delete an account with its credentials, documents, balances and ledger.",
    description = "This cannot be undone.",
    footer = "  ./muster account delete 4711 --confirm 4711 --reason \"ticket 815\"")
final class DeleteAccountCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private AccountArgument account;

    @Option(names = "--confirm", paramLabel = "ID",
        description = "the id of the account, instead of typing it")
    private String confirmation;

    @Override
    public Integer call()
    {
        final ObjectNode arguments = reason.addTo(account.resolve(options));
        final String id = arguments.path("id").asText();
        Confirmation.requireName(id, confirmation, "the account " + id + " and all its data are deleted for good");
        final JsonNode result = options.call(WorldCall.DELETE, arguments);
        options.printChange(result, "The account " + id + " is deleted" +
            (result.path("outcome").asText().equals("deleting") ? "; its documents follow when the store is up" : ""));
        return 0;
    }
}
