package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.OperationKind;
import io.muster.codecs.QueueState;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.queue.QueueRegistry;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.DrainStep;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks the changes of queues and ranges, and returns their operations. The result of each is a sentence. */
record QueueChanges(MatchNodes nodes, String reason)
{
    private static final Duration DRAIN_MAX = Duration.ofMinutes(2);

    /** @param change has one of {@code definition}, {@code state} and {@code splitAt}. */
    OperationPlan change(final String name, final JsonNode change)
    {
        if (change.has("definition"))
        {
            QueueRegistry.nameOf(name);
            final QueueDefinition definition =
                QueueRegistry.read(JsonDocument.of(name, change.get("definition").toString()));
            requireSeats(nodes.cluster(), definition);
            return new OperationPlan(request(name), (operation, progress) ->
                "Version " + nodes.put(name, definition) + " of " + name + " is in force.", false);
        }
        nodes.queue(name);
        return change.has("splitAt") ? split(name, change.get("splitAt").asDouble()) :
            setState(name, QueueState.valueOf(change.path("state").asText().toUpperCase(Locale.ROOT)));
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

    private OperationPlan split(final String name, final double key)
    {
        return new OperationPlan(request(name), (operation, progress) ->
        {
            nodes.split(name, key);
            return name + " has a new range from " + (float)key + ".";
        }, true);
    }

    private OperationPlan setState(final String name, final QueueState state)
    {
        return new OperationPlan(request(name), (operation, progress) ->
        {
            nodes.setState(name, state);
            return name + switch (state)
            {
                case PAUSED -> " is paused. Its tickets wait, and can time out.";
                case DELETED -> " is deleted. Its tickets end with QUEUE_UNKNOWN.";
                default -> " makes matches.";
            };
        }, false);
    }

    private OperationRequest request(final String name)
    {
        return OperationRequest.of(OperationKind.CHANGE_QUEUE, OperationTarget.CLUSTER, reason)
            .withParameters("queue=" + name);
    }

    /** Gives the ranges of a match node to another one, and then drains it. */
    OperationPlan replace(final String name, final String successor, final OperationClient operations)
    {
        final LocalNode node = nodes.node(name);
        final LocalNode by = nodes.node(successor);
        final OperationRequest request = OperationRequest.of(OperationKind.REPLACE, OperationTarget.of(node), reason);
        return new OperationPlan(request.withTimeout(DRAIN_MAX.multipliedBy(2)), (operation, progress) ->
        {
            nodes.replace(node, by);
            new DrainStep(operations, progress).by(operation.text("by")).run(
                request.target(), DrainOptions.beforeStop(DRAIN_MAX), operation.toString(), operation.id());
            return "by " + by;
        }, true);
    }
}
