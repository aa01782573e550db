package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.PrintWriter;

/** Shows the sinks of the event stream. */
@Command(
    name = "events",
    header = "Show the sinks of the event stream, and how far each is behind.",
    description = "Events wait in the store until their sink has confirmed them. See docs/reference/events.md.",
    exitCodeList = { "0:done", "5:no world node replies" },
    footer = "  ./muster events --json")
public final class EventsCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Override
    public Integer call()
    {
        options.print(options.call(WorldCall.EVENTS, Cluster.arguments()), EventsCommand::print);
        return 0;
    }

    private static void print(final JsonNode status, final PrintWriter out)
    {
        if (status.path("sinks").isEmpty())
        {
            out.println("The event stream is off: the world nodes have no sink.");
            return;
        }

        WorldText.table(out, status.path("sinks"),
            "sink target waiting behind-ms=behindMs full=isFull delivered failures problem");
        out.println();
        out.println("Shipped by " + status.path("shipper").asText("no node") + ". Events announced as lost: " +
            status.path("lost").asLong() + ".");
    }
}
