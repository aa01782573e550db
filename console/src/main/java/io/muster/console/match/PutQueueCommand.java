package io.muster.console.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.rules.RuleFiles;
import io.muster.match.queue.QueueRegistry;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.cluster.QueueRows;
import io.muster.operations.operate.Operation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.Optional;

/** Creates a queue or its next version. */
@Command(
    name = "put",
    header = "Create a queue, or change it.",
    description = {
        "Waiting tickets continue under the new rules with their age. Those that lack a new required attribute" +
            " end with TICKET_INVALID. A bare rule set keeps the game and the other properties of the queue." +
            " The game must have seats for every match that the rules allow."
    },
    footer = {
        "  ./muster queue put ranked rules.json --game arena"
    })
public final class PutQueueCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(index = "0", paramLabel = "QUEUE", description = "1 to 12 of a-z, 0-9 and -")
    private String name;

    @Parameters(index = "1", paramLabel = "FILE",
        description = "a queue, a FlexMatch rule set, a PlayFab queue or an Open Match profile")
    private Path file;

    @Option(names = "--game", paramLabel = "GAME",
        description = "the game type (default: that of the file or of the queue)")
    private String game;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "recorded with the operation")
    private String reason;

    @Override
    public Integer call()
    {
        QueueRegistry.nameOf(name);
        final ObjectNode given = RuleFiles.read(file, spec).json;
        final Cluster cluster = options.cluster();
        final Optional<JsonNode> present = QueueRows.of(cluster).find(name).map((row) -> row.get("definition"));
        final ObjectNode json = present.map((definition) -> changed(definition, given)).orElse(given);
        present.ifPresent((definition) -> json.putIfAbsent("game", definition.get("game")));
        if (game != null)
        {
            json.put("game", game);
        }
        if (!json.has("game"))
        {
            throw ErrorCode.OPTION_INVALID.exception(file + " names no game; add --game");
        }
        final Operation change = cluster.run(Cluster.change("change-queue", name, reason).set("definition", json));
        spec.commandLine().getOut().println(change.text("phase"));
        present.stream().flatMap(JsonNode::propertyStream).filter((it) -> !json.has(it.getKey()))
            .forEach((it) -> spec.commandLine().getOut().println("Removed, since the file lacks it: " + it));
        if (cluster.items(ClusterCall.GAMES).stream().noneMatch((row) -> row.get("name").equals(json.get("game"))))
        {
            spec.commandLine().getErr()
                .println("note: no game node runs " + json.get("game").asText() + " yet, so no match can start");
        }
        return 0;
    }

    /** A bare rule set keeps the other properties of the queue. */
    static ObjectNode changed(final JsonNode present, final ObjectNode given)
    {
        return given.size() > 1 ? given : present.<ObjectNode>deepCopy().setAll(given);
    }
}
