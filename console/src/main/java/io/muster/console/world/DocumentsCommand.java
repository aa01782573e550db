package io.muster.console.world;

import io.muster.console.cluster.world.WorldCall;
import io.muster.console.command.MusterCommand;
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
