package io.muster.console.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.NodeStatus;
import io.muster.console.local.ProcessKind;
import io.muster.console.rules.RuleFiles;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.queue.QueueRegistry;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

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
    private MatchClusterOptions options;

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
        final MatchNodes nodes = options.nodes();
        final ObjectNode json = nodes.distinctQueues().stream().filter((row) -> row.get("queue").asText().equals(name))
            .map((row) -> changed(row.get("definition"), given)).findFirst().orElse(given);
        if (game != null)
        {
            json.put("game", game);
        }
        if (!json.has("game"))
        {
            throw ErrorCode.OPTION_INVALID.exception(file + " names no game; add --game");
        }
        final QueueDefinition definition = QueueRegistry.read(JsonDocument.of(name, json.toString()));
        requireSeats(nodes.cluster(), definition);
        spec.commandLine().getOut().println(nodes.record("queue=" + name, reason,
            () -> "Version " + nodes.put(name, definition) + " of " + name + " is in force."));
        if (!nodes.cluster().gameTypes().contains(definition.game))
        {
            spec.commandLine().getErr()
                .println("note: no game node runs " + definition.game + " yet, so no match can start");
        }
        return 0;
    }

    /** The master would refuse such a match again and again, and the tickets behind it would wait. */
    private static void requireSeats(final LocalCluster cluster, final QueueDefinition definition)
    {
        final List<String> problems = cluster.nodes(ProcessKind.GAME).stream()
            .flatMap((node) -> cluster.status(node).stream())
            .flatMap((status) -> Stream.of(status.text(NodeStatus.GAME_SEATS).split(",")))
            .filter((offer) -> offer.startsWith(definition.game + "="))
            .map((offer) -> offer.substring(definition.game.length() + 1).split("-"))
            .map((seats) -> definition.problemOfSeats(Integer.parseInt(seats[0]), Integer.parseInt(seats[1])))
            .toList();
        if (!problems.isEmpty() && problems.stream().allMatch(Objects::nonNull))
        {
            throw ErrorCode.RULES_INVALID.exception(problems.get(0));
        }
    }

    /** A bare rule set keeps the other properties of the queue. */
    static ObjectNode changed(final JsonNode present, final ObjectNode given)
    {
        return given.size() > 1 ? given : present.<ObjectNode>deepCopy().setAll(given);
    }
}
