package io.muster.replay.prompt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.find.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Prints the state at a position as a tree: nodes, their instances, and the users in each. */
final class StateTree
{
    private static final String INDENT = "  ";

    /** The unit of the load of each kind of node. */
    private static final Map<String, String> LOADS = Map.of("session", "users", "game", "instances");

    private final List<String> lines = new ArrayList<>();
    private final Records records;
    private final int perNodeMax;

    /** @param perNodeMax the maximum number of instances or users listed for a node. */
    StateTree(final Records records, final int perNodeMax)
    {
        this.records = records;
        this.perNodeMax = perNodeMax;
    }

    /** Returns the lines of the tree. */
    List<String> lines()
    {
        records.all("nodes", "").forEach(this::addNode);
        return lines;
    }

    private void addNode(final ObjectNode node)
    {
        final String kind = node.path("kind").asText();
        lines.add(String.format(Locale.ROOT, "%s node %d: %s, %,d %s", kind, node.path("id").asLong(),
            node.path("up").asBoolean() ? "up" : "down", node.path("load").asLong(),
            LOADS.getOrDefault(kind, "of load")));
        addRecords(node, "instances", this::addInstance);
        addRecords(node, "users", (user) -> addUser(INDENT, user));
    }

    private void addRecords(final ObjectNode node, final String table, final Consumer<ObjectNode> line)
    {
        final List<ObjectNode> rows = records.find(table, "node=" + node.path("id").asLong(), null, perNodeMax + 1);
        rows.stream().limit(perNodeMax).forEach(line);
        if (rows.size() > perNodeMax)
        {
            lines.add(INDENT + "... and more; use find to list all");
        }
    }

    private void addInstance(final ObjectNode instance)
    {
        lines.add(String.format(Locale.ROOT, "%sinstance %d: %s, %s, %d of %d seats taken", INDENT,
            instance.path("id").asLong(), instance.path("type").asText(), instance.path("state").asText(),
            instance.path("seatsTaken").asInt(), instance.path("seatsMax").asInt()));
        records.all("users", "instance=" + instance.path("id").asLong())
            .forEach((user) -> addUser(INDENT + INDENT, user));
    }

    private void addUser(final String indent, final ObjectNode user)
    {
        final long instance = user.path("instance").asLong();
        lines.add(indent + "user " + user.path("id").asLong() + ": " + user.path("name").asText() + ", " +
            user.path("state").asText() +
            (instance == 0 ? "" : ", seat " + user.path("seat").asInt() + " of instance " + instance));
    }
}
