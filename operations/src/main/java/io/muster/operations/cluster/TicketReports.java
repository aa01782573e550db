package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.operations.find.IdOrName;
import io.muster.operations.find.Records;
import io.muster.operations.find.TargetFinder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One explanation or list of tickets. Match nodes know only ids, so the names of the users come from a master. */
final class TicketReports
{
    private static final Pattern USER = Pattern.compile("\\buser (\\d{1,18})\\b");

    private final Map<Long, String> names = new HashMap<>();
    private final MatchNodes nodes;
    private final Records records;
    private boolean areMastersSilent;

    TicketReports(final MatchNodes nodes, final Records records)
    {
        this.nodes = nodes;
        this.records = records;
    }

    /**
     * Returns the {@code explanations} of a match, or of a user with an id or a name.
     *
     * @throws CodedException TARGET_UNKNOWN for a name that no user has.
     */
    JsonNode explain(final String idOrName)
    {
        final IdOrName given = IdOrName.of(idOrName);
        final List<List<String>> explanations =
            new ArrayList<>(nodes.explain(given.mayBeId() ? given.id() : new TargetFinder(records).userId(idOrName)));
        if (given.mayBeId() && given.mayBeName())
        {
            findUser("name=\"" + idOrName + '"').map((user) -> user.path("id").asLong())
                .filter((id) -> id != given.id()).map(nodes::explain).ifPresent(explanations::addAll);
        }
        final ObjectNode reply = Cluster.arguments();
        final ArrayNode all = reply.putArray("explanations");
        explanations.forEach((lines) -> lines.stream().map(this::withNames).forEach(all.addArray()::add));
        return reply;
    }

    private String withNames(final String line)
    {
        return USER.matcher(line).replaceAll((user) ->
        {
            final String name = nameOf(Long.parseLong(user.group(1)));
            return Matcher.quoteReplacement(user.group() + (name.isEmpty() ? "" : " (" + name + ")"));
        });
    }

    /** Returns {@link MatchNodes#tickets} with the {@code name} of each player. */
    JsonNode list(final String queue, final int rowsMax)
    {
        final JsonNode reply = nodes.tickets(queue, rowsMax);
        Cluster.itemsOf(reply).forEach((row) -> row.put("name", nameOf(row.path("userId").asLong())));
        return reply;
    }

    private String nameOf(final long userId)
    {
        return names.computeIfAbsent(userId,
            (id) -> findUser("id=" + id).map((user) -> user.path("name").asText()).orElse(""));
    }

    /** Tickets can be explained while no master replies, so the first failure only ends the lookups. */
    private Optional<ObjectNode> findUser(final String where)
    {
        try
        {
            return areMastersSilent ? Optional.empty() : records.find("users", where, null, 1).stream().findFirst();
        }
        catch (final CodedException ex)
        {
            areMastersSilent = true;
            return Optional.empty();
        }
    }
}
