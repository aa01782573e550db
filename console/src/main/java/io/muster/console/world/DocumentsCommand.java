package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the documents of an account. */
@Command(
    name = "documents",
    header = "List the documents of an account.",
    description = "The table has the beginning of each document, and --json has all of it.",
    footer = "  ./muster account documents ada --json")
final class DocumentsCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private AccountArgument account;

    @Override
    public Integer call()
    {
        options.print(options.call(WorldCall.DOCUMENTS, account.resolve(options)), AccountText::documents);
        return 0;
    }
}
