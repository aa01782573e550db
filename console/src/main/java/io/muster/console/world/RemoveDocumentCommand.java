package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code account remove-document}. */
@Command(
    name = "remove-document",
    header = "Remove a document of an account, such as an offensive profile.",
    description = "Mute the account to keep it from writing the document again.",
    footer = "  ./muster account remove-document ada profile motto --reason insults")
final class RemoveDocumentCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;
    @Mixin
    private ReasonOption reason;
    @Mixin
    private AccountArgument account;
    @Parameters(index = "1", paramLabel = "COLLECTION", description = "a public collection, or any with --if-version")
    private String collection;
    @Parameters(index = "2", paramLabel = "NAME", description = "from ./muster account documents")
    private String name;
    @Option(names = "--if-version", paramLabel = "VERSION",
        description = "remove only this version, and only while no game holds the collection")
    private Long version;

    @Override
    public Integer call()
    {
        final ObjectNode change =
            reason.addTo(account.resolve(options).put("collection", collection).put("name", name));
        if (version != null)
        {
            change.put("version", version);
        }
        options.printChange(options.call(WorldCall.REMOVE_DOCUMENT, change), "The document is removed");
        return 0;
    }
}
