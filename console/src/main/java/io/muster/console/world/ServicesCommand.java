package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;
import java.util.stream.Collectors;

/** {@code muster services}. */
@Command(
    name = "services",
    header = "List the methods of the services, with their calls and refusals.",
    description = "The counts are since the start of each world node.",
    footer = {"  ./muster services", "  ./muster services lot/4711"})
public final class ServicesCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Parameters(arity = "0..1", paramLabel = "OWNER", description = "show what this shared owner has instead")
    private String owner;

    private static void printOwner(final JsonNode it, final PrintWriter out)
    {
        WorldText.table(out, it.path("balances"), "asset amount");
        WorldText.table(out, it.path("documents"), "collection name version text");
        WorldText.table(out, it.path("work"), "id kind name key state due=@dueMs code value");
        if (it.valueStream().allMatch(JsonNode::isEmpty))
        {
            out.println("The owner has nothing.");
        }
    }

    @Override
    public Integer call()
    {
        if (owner != null)
        {
            options.print(options.call(WorldCall.SHARED_OWNER, Cluster.arguments().put("key", owner)),
                ServicesCommand::printOwner);
            return 0;
        }
        options.print(options.call(WorldCall.SERVICES, Cluster.arguments()), (page, out) ->
        {
            page.path("items").forEach((it) -> ((ObjectNode)it).put("counts", it.path("results").propertyStream()
                .map((result) -> result.getValue() + " " + result.getKey()).collect(Collectors.joining(", "))));
            WorldText.table(out, page.path("items"), "method trigger nodes calls mean-ms=meanMs results=counts");
            if (page.path("items").isEmpty())
            {
                out.println("The current version has no class with @Service.");
            }
        });
        return 0;
    }
}
