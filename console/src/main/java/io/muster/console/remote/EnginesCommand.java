package io.muster.console.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.find.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/** {@code muster engines}. */
@Command(
    name = "engines",
    header = "List the engine servers, or show the last output of one.",
    description = "Engine servers are the processes of Godot, Unity or Unreal that the game nodes run.",
    footer = {"  ./muster engines", "  ./muster engines duel-1-7"})
public final class EnginesCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(arity = "0..1", paramLabel = "SERVER", description = "show the output of the server with this name")
    private String server;

    @Option(names = "--json", description = "print JSON instead of text")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final JsonNode reply = server == null ?
            options.cluster().call(ClusterCall.ENGINE_SERVERS, Cluster.arguments()) :
            options.cluster().call(ClusterCall.ENGINE_SERVER, Cluster.arguments().put("server", server));
        if (isJson)
        {
            out.println(reply.toPrettyString());
            return 0;
        }

        final List<JsonNode> servers = server == null ? reply.path("items").valueStream().toList() : List.of(reply);
        new TextTable(servers.stream().map(EnginesCommand::rowOf).toList()).print(out);
        if (servers.isEmpty())
        {
            out.println("No engine server runs.");
        }
        if (!reply.path("failure").asText().isEmpty())
        {
            out.println("The server " + reply.path("failure").asText() + ".");
        }
        reply.path("silentNodes").forEach((node) -> out.println(node.asText() + " does not reply."));
        reply.path("output").forEach((line) -> out.println("  " + line.asText()));
        return 0;
    }

    private static ObjectNode rowOf(final JsonNode server)
    {
        final ObjectNode row = Cluster.arguments();
        Stream.of("name", "state", "version", "node", "port", "pid", "instance", "players")
            .forEach((key) -> row.put(key, server.path(key).asText().replaceFirst("^0$", "")));
        final long bytes = server.path("memoryBytes").asLong();
        return row.put("memory", bytes == 0 ? "" : (bytes >> 20) + " MiB");
    }
}
