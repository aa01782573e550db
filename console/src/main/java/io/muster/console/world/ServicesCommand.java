package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.stream.Collectors;

/** {@code muster services}. */
@Command(
    name = "services",
    header = "List the methods of the services, with their calls and refusals.",
    description = "The counts are since the start of each world node.",
    footer = "  ./muster services")
public final class ServicesCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Override
    public Integer call()
    {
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
