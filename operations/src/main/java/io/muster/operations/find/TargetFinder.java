package io.muster.operations.find;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.SpellingSuggestion;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the ids of users and instances that an operator names. */
public final class TargetFinder
{
    private static final int SUGGESTIONS_FROM = 1_000;

    private static final Pattern NODE = Pattern.compile("(?:(" +
        ProcessKind.registered().stream().map(ProcessKind::word).collect(Collectors.joining("|")) + ")-)?(\\d{1,6})");

    private final Records records;

    public TargetFinder(final Records records)
    {
        this.records = records;
    }

    /**
     * Returns the id of a user.
     *
     * @throws io.muster.node.error.CodedException TARGET_UNKNOWN, with a similar name if there is one.
     */
    public long userId(final String idOrName)
    {
        final List<Long> ids = records.users(idOrName).stream().map(TargetFinder::idOf).distinct().toList();
        if (ids.size() > 1)
        {
            throw ErrorCode.OPTION_INVALID.exception(idOrName + " is the id of one user and the name of another;" +
                " write id:" + idOrName + " or name:" + idOrName);
        }

        return ids.stream().findFirst().orElseThrow(() ->
        {
            final List<String> names = records.find("users", "", null, SUGGESTIONS_FROM).stream()
                .map((user) -> user.path("name").asText()).toList();
            final String similar = SpellingSuggestion.find(idOrName, names);
            return ErrorCode.TARGET_UNKNOWN.exception("there is no user " + idOrName +
                (similar == null ? "" : "; did you mean " + similar + "?"));
        });
    }

    /** Returns the id of an instance. @throws io.muster.node.error.CodedException TARGET_UNKNOWN. */
    public long instanceId(final String id)
    {
        return (id.matches("\\d{1,18}") ? records.byId("instances", Long.parseLong(id)).map(TargetFinder::idOf) :
            Optional.<Long>empty()).orElseThrow(() ->
                ErrorCode.TARGET_UNKNOWN.exception("there is no instance " + id));
    }

    /**
     * Returns the id of a node other than a master.
     *
     * @param idOrName such as {@code 11}, or {@code session-1} in a cluster that {@code up} has started.
     * @throws io.muster.node.error.CodedException TARGET_UNKNOWN.
     */
    public long nodeId(final String idOrName)
    {
        final Matcher name = NODE.matcher(idOrName);
        final Optional<ObjectNode> node = !name.matches() ? Optional.empty() : records.byId("nodes",
            name.group(1) == null ? Long.parseLong(name.group(2)) :
                ProcessKind.ofWord(name.group(1)).orElseThrow().idOf(Integer.parseInt(name.group(2))));
        return node.map(TargetFinder::idOf).orElseThrow(() ->
            ErrorCode.TARGET_UNKNOWN.exception("there is no registered node " + idOrName));
    }

    private static long idOf(final ObjectNode row)
    {
        return row.path("id").asLong();
    }
}
