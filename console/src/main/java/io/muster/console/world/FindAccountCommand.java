package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Finds accounts. */
@Command(
    name = "find",
    header = "List the accounts that have an id, name, e-mail address or external subject.",
    footer = "  ./muster account find ada@example.com")
final class FindAccountCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Parameters(paramLabel = "TEXT", description = "the whole value, not a part")
    private String text;

    @Override
    public Integer call()
    {
        options.print(options.call(WorldCall.FIND, Cluster.arguments().put("text", text)), AccountText::matches);
        return 0;
    }
}
