package io.muster.console.release;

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
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** {@code muster versions}. */
@Command(
    name = "versions",
    header = "List the versions of the games, with their instances, players and crashes.",
    description = "A version is current, a trial, former (a rollback can return to it), withdrawn, retired (only its" +
        " instances keep it), staged (being deployed), or a jar of game.jars.",
    footer = { "  ./muster versions", "  ./muster instances          has the version of each instance" })
public final class VersionsCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--json", description = "print the versions as JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final JsonNode reply = options.cluster().call(ClusterCall.VERSIONS, Cluster.arguments());
        final List<ObjectNode> versions = Cluster.itemsOf(reply);
        if (isJson || versions.isEmpty())
        {
            out.println(isJson ? reply.path("items").toPrettyString() : "No version; see ./muster deploy.");
            return 0;
        }
        new TextTable(versions.stream().map(VersionsCommand::rowOf).toList()).print(out);
        versions.stream().filter((it) -> it.path("failedNode").asInt() != 0).forEach((it) ->
            out.println("Node " + it.path("failedNode").asText() + " cannot load " + it.path("version").asText() +
            ": " + it.path("failure").asText()));
        return 0;
    }

    private static ObjectNode rowOf(final ObjectNode version)
    {
        final String state = version.path("state").asText();
        final ObjectNode row = Cluster.arguments().put("version", version.path("version").asText())
            .put("state", state.equals("trial") ? "trial " + version.path("share").asText() + "%" : state)
            .put("since", Instant.ofEpochSecond(version.path("timeMs").asLong() / 1_000).toString());
        Stream.of("instances", "players", "crashes", "nodes", "games").forEach((it) -> row.set(it, version.get(it)));
        return row;
    }
}
